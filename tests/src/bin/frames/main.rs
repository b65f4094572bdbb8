//! Measures frame times in a small, a medium and the largest world. Prints one JSON line each for `cargo xtask frames`,
//! which knows the goals.

use lab_tests::browser::{Key, Setup, Tab, in_browser_with};
use serde_json::json;

const TOOLS: &str = include_str!("frames.js");

/// The name of each world, and the console line that builds it.
const WORLDS: [(&str, &str); 3] = [
    ("2 hosts, 3 VMs", "Use-LabPreset two-node-csv -Era 2008R2"),
    ("16 hosts, 64 LUNs, 200 VMs", "Use-LabPreset datacenter -Nodes 16 -Luns 64 -VMs 200 -Era 2022"),
    ("64 hosts, 8,000 VMs", "Use-LabPreset datacenter -Nodes 64 -Luns 64 -VMs 8000 -Era 2022"),
];
const SCROLL_MANAGER: &str = "(i) => { const f = document.querySelector('.manager [role=grid]'); f.scrollTop = i * 280; f.dispatchEvent(new Event('scroll')); }";
const FRAMES: u32 = 120;
/// How long the page is watched to find its share of a core.
const WATCHED_S: f64 = 4.0;

fn main() {
    in_browser_with(Setup::complete(), measure_healthy_lab);
    in_browser_with(Setup::complete(), measure_guests);
    in_browser_with(Setup::complete(), measure_figure);
    in_browser_with(Setup::complete(), measure_workbench);
    in_browser_with(Setup::complete(), measure_cluster_events);
    for (name, preset) in WORLDS {
        in_browser_with(Setup::complete(), |tab| measure(tab, name, preset));
    }
}

struct World<'a> {
    tab: &'a Tab,
    name: &'static str,
}

fn open<'a>(tab: &'a Tab, name: &'static str) -> World<'a> {
    tab.resize(1920, 1080);
    tab.wait_for_lab();
    tab.css("#free").click();
    tab.wait_until("the lab is there", |tab| tab.has("tab", "Timeline"));
    tab.script(TOOLS, &[]);
    World { tab, name }
}

/// What the page costs while one only watches: `#break` at real time, before anything is broken.
fn measure_healthy_lab(tab: &Tab) {
    tab.resize(1366, 768);
    tab.goto("#break");
    tab.css("#timeline-range");
    let world = World { tab, name: "a healthy lab at 1x" };
    let [script, style, layout, all, layouts] = world.per_second([
        "ScriptDuration",
        "RecalcStyleDuration",
        "LayoutDuration",
        "TaskDuration",
        "LayoutCount",
    ]);
    world.report("in script", "% of a core", script * 100.0);
    world.report("in style and layout", "% of a core", (style + layout) * 100.0);
    world.report("in script and layout together", "% of a core", (script + style + layout) * 100.0);
    world.report("the main thread in all", "% of a core", all * 100.0);
    world.report("layouts", "a second", layouts);
}

fn measure_figure(tab: &Tab) {
    tab.resize(1366, 768);
    tab.goto("#figure-migration");
    tab.css(".figure-sheet [role=img]");
    tab.script(TOOLS, &[]);
    let world = World { tab, name: "the memory copy" };
    let measure = |what, unit, call: &str| {
        world.report(what, unit, world.number(&format!("return bench.figure.{call}")))
    };
    measure("its map fills in while it first plays", "ms", "firstMap()");
    measure("one drawing while a slider is dragged", "ms", "drag()");
    measure("its map fills in after a change", "ms", "map()");
    measure("the longest task of the slowest setting", "ms", "slowest()");
}

fn measure_workbench(tab: &Tab) {
    let world = open(tab, "the Build tab with 8 hosts");
    world.line("Use-LabPreset datacenter -Nodes 8 -Luns 4 -VMs 32 -Era 2022", "built");
    tab.find("tab", "Build").click();
    tab.css("#bench .vm");
    world.drag("#bench .vm", "#bench .host-card");
}

/// A network of 32 nodes that flaps for 26 hours leaves 100,000 events.
fn measure_cluster_events(tab: &Tab) {
    let world = open(tab, "100,000 events in the Manager");
    world.line(
        "Use-LabPreset cluster -Nodes 32; Invoke-LabFault NetworkFlapping Heartbeat; Wait-Lab 26h",
        "built",
    );
    tab.find("tab", "Manager").click();
    tab.find("button", "Cluster Events").click();
    tab.css(".manager .of-log");
    world.frames("they scroll", "0", SCROLL_MANAGER, false);
    world.frames("they are filtered", "0", &search_manager("[1127, 1130][i % 2]"), false);
}

fn search_manager(text: &str) -> String {
    format!(
        "(i) => {{ const f = document.querySelector('.manager input'); f.value = {text}; f.dispatchEvent(new Event('input', {{ bubbles: true }})); }}"
    )
}

fn measure_guests(tab: &Tab) {
    let world = open(tab, "8 hosts, 64 guests");
    world.line("Use-LabPreset guest-cluster -Era 2012R2 -Nodes 64 -Hosts 8", "built");
    world.frames("running at 10x", "bench.speed(10)", "null", true);
    world.line("Stop-LabHost N2 -TurnOff", "cut");
    world.frames("a host has failed, at 10x", "bench.speed(10)", "null", true);
    world.line("Wait-Lab 20s", "waited");
    world.frames("its eight guests join again, at 10x", "bench.speed(10)", "null", true);
}

fn measure(tab: &Tab, name: &'static str, preset: &str) {
    let world = open(tab, name);
    let built = world.build(preset);
    world.report("the world is built", "ms", built);
    world.idle();
    world.frames("running at 1x", "bench.speed(1)", "null", true);
    world.frames("running at 1000x", "bench.speed(1000)", "null", true);
    world.click("choose a host", "[id^=diagram-host-]", "");
    world.click("choose a VM", "[id^=diagram-vm-], [id^=link-vm-]", "");
    world.drag("[id^=diagram-vm-], [id^=link-vm-], [id^=tree-vm-]", "[id^=diagram-host-]");
    world.moves();
    world.manager();
    world.events();
    world.scrub();
    world.heap();
}

impl World<'_> {
    #[allow(clippy::print_stdout, reason = "the lines are what `cargo xtask frames` reads")]
    fn report(&self, what: &str, unit: &str, value: f64) {
        println!("{}", json!({ "name": format!("{}: {what}", self.name), "unit": unit, "value": value }));
    }

    fn line(&self, line: &str, answer: &str) {
        self.tab.find("tab", "Console").click();
        self.tab.css(".console-entry textarea").click();
        self.tab.type_text(&format!("{line}; '{answer}'"));
        self.tab.press(&[Key::Enter]);
        self.tab.wait_until("the console has answered", |tab| tab.text().contains(&format!("\n{answer}\n")));
    }

    fn build(&self, preset: &str) -> f64 {
        // Fetch the shell first, so that its download is not timed.
        self.line("'one'", "ready");
        // The world is built in slices, and the next action would cancel that.
        let begun = self.number("return performance.now()");
        self.line(preset, "built");
        self.number("return performance.now()") - begun
    }

    fn number(&self, script: &str) -> f64 {
        self.tab.script(script, &[]).as_f64().expect("it is a number")
    }

    /// Share of a processor that the page takes when nothing happens.
    fn idle(&self) {
        self.tab.script("await bench.rest()", &[]);
        let [busy] = self.per_second(["TaskDuration"]);
        self.report("processor when paused", "% of a core", busy * 100.0);
    }

    /// How fast some of the browser's counters grow, once the page has settled.
    fn per_second<const N: usize>(&self, counters: [&str; N]) -> [f64; N] {
        let sleep = |seconds: f64| {
            self.tab.script(
                "await new Promise((done) => setTimeout(done, arguments[0] * 1000))",
                &[seconds.into()],
            )
        };
        let read = || (counters.map(|name| self.tab.metric(name)), self.tab.metric("Timestamp"));
        sleep(2.0);
        let (before, begun) = read();
        sleep(WATCHED_S);
        let (after, ended) = read();
        std::array::from_fn(|at| (after[at] - before[at]) / (ended - begun))
    }

    fn frames(&self, what: &str, before: &str, act: &str, run: bool) {
        let frames = if self.name.starts_with("64") { 40 } else { FRAMES };
        let script = format!("{before}; return await bench.frames({frames}, {act}, {run})");
        let got = self.tab.script(&script, &[]);
        let of = |part: &str, which: &str| got[part][which].as_f64().unwrap_or(f64::NAN);
        self.report(&format!("{what}, script"), "ms (p95)", of("script", "p95"));
        self.report(&format!("{what}, layout"), "ms (p95)", of("layout", "p95"));
        self.report(
            &format!("{what}, script and layout, longest"),
            "ms",
            of("script", "most") + of("layout", "most"),
        );
        self.report(&format!("{what}, between frames, painting included"), "ms (p50)", of("whole", "p50"));
        let long = got["long"].as_f64().unwrap_or(f64::NAN);
        self.report(&format!("{what}, tasks above 50 ms"), "of all frames", long);
        if long > 0.0 {
            let longest = got["longest"].as_f64().unwrap_or(f64::NAN);
            self.report(&format!("{what}, the longest task, painting included"), "ms", longest);
        }
    }

    fn click(&self, what: &str, selector: &str, text: &str) {
        let script = "return await bench.click(arguments[0], arguments[1])";
        let took = self.tab.script(script, &[selector.into(), text.into()]);
        self.report(&format!("{what}, click to effect"), "ms", took.as_f64().unwrap_or(f64::NAN));
    }

    /// Drags a VM over every host in turn, and drops it where it came from.
    fn drag(&self, vm: &str, hosts: &str) {
        let act = r"(i) => {
            const vm = document.querySelector(dragged.vm);
            const hosts = [...document.querySelectorAll(dragged.hosts)];
            const at = (e) => { const r = e.getBoundingClientRect(); return { clientX: r.left + 30, clientY: r.top + 12 }; };
            const send = (type, target, more) => target.dispatchEvent(new PointerEvent(type, { bubbles: true, cancelable: true, button: 0, buttons: 1, pointerId: 1, isPrimary: true, ...more }));
            if (i === 0) return send('pointerdown', vm, at(vm));
            const host = hosts[i % hosts.length];
            send('pointermove', host, at(host));
            if (i === 39) document.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
        }";
        let before = format!("const dragged = {}", json!({ "vm": vm, "hosts": hosts }));
        self.frames("dragging a VM", &before, act, false);
    }

    /// Times the live migrations of a drained node while the simulation runs.
    fn moves(&self) {
        let node = if self.name.starts_with('2') { "HV1" } else { "N2" };
        self.line(&format!("Suspend-ClusterNode {node} -Drain | Out-Null"), "drains");
        self.frames("a node is drained, at 1x", "bench.speed(1)", "null", true);
        self.frames("a node is drained, at 10x", "bench.speed(10)", "null", true);
    }

    fn manager(&self) {
        self.tab.find("tab", "Manager").click();
        self.tab.css(".manager [role=grid]");
        self.frames("the Manager's roles scroll", "0", SCROLL_MANAGER, false);
        self.frames("the Manager's roles are filtered", "0", &search_manager("'vm' + i % 100"), false);
        self.tab.find("tab", "Picture").click();
    }

    fn events(&self) {
        self.tab.find("tab", "Events").click();
        self.tab.wait_until("the list is there", |tab| tab.has("table", "Events"));
        let act = "(i) => { const f = document.querySelector('.of-events'); f.scrollTop = i * 280; f.dispatchEvent(new Event('scroll')); }";
        self.frames("the events scroll", "0", act, false);
        self.frames("the events grow, at 10x", "bench.speed(10)", "null", true);
        let nodes = self.number("return document.querySelectorAll('.of-events *').length");
        self.report("elements of the event table", "elements", nodes);
    }

    fn scrub(&self) {
        self.frames("running on, at 1000x", "bench.speed(1000)", "null", true);
        self.tab.wait_until("the slider is there", |tab| tab.has("slider", "Moment"));
        let act = r"(i) => {
            const r = document.querySelector('#timeline-range');
            r.value = Math.floor(r.max * ((i * 37) % 100) / 100);
            r.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }";
        self.frames("scrubbing to random moments", "0", act, false);
        let reach = "return document.querySelector('#timeline-range').max / 1000";
        self.report("scrubbed over", "simulated s", self.number(reach));
    }

    fn heap(&self) {
        self.tab.collect_garbage();
        let script = "return await bench.wasm()";
        let wasm = self.number(script);
        let js = self.tab.metric("JSHeapUsedSize");
        self.report("memory afterwards", "MB", (wasm + js) / 1e6);
    }
}
