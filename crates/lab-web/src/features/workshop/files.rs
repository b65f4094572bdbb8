//! The link and the files with which a lesson or a set is handed out.

use std::rc::Rc;

use lab_lessons::{Lesson, LessonSet};
use lab_workshop::{Output, Pack};
use yew::prelude::*;

use super::batch::run_batch;
use super::shelf::{EXERCISES, SETS};
use crate::platform::{site_file, storage};
use crate::widget::button::{Button, Reason};
use crate::widget::copy::CopyField;
use crate::widget::form::{outcome, save, value};
use crate::widget::icon::Icon;

const FILES: [(&str, Output); 5] = [
    ("Links of all variants", Output::Links),
    ("Handout to print", Output::Handout),
    ("Worksheet with answer key", Output::Worksheet),
    ("Lab in one file", Output::OneFile),
    ("SCORM 1.2 package", Output::Scorm),
];

type SetStatus = UseStateSetter<Result<String, String>>;

/// The status from the press of a button until its file is saved.
const PREPARING: &str = "Preparing the file…";

#[derive(Clone, PartialEq)]
pub(super) enum Subject {
    Lesson(Rc<Lesson>),
    Set(Rc<LessonSet>),
}

/// The storage key of the lab's address.
pub(super) const SITE: &str = "lab-address";

impl Subject {
    /// The storage keys of the name of its short address: once it is handed out, and before.
    ///
    /// A name follows a change of the title only until then. Under another title, it would replace that file on the site.
    fn name_keys(&self) -> (String, &'static str) {
        match self {
            Self::Lesson(lesson) => (format!("short-file#{}", lesson.title), "short-file"),
            Self::Set(set) => (format!("short-set#{}", set.title), "short-set"),
        }
    }

    fn short_name(&self) -> Option<String> {
        let (handed_out, typed) = self.name_keys();
        storage::load_own_or_last(&handed_out).or_else(|| storage::load_in_tab(typed))
    }

    /// Without storage, the user types the value again next time.
    fn save_short_name(&self, name: &str) {
        let _ = match self.name_keys() {
            (key, _) if storage::load_own_or_last(&key).is_some() => storage::save_in_both(&key, name),
            (_, key) => storage::save_in_tab(key, name),
        };
    }

    /// Keeps the text and the short name that may be handed out with this event. A failure is reported with the next edit.
    fn save_callback<E>(&self) -> Callback<E> {
        let subject = self.clone();
        Callback::from(move |_| {
            let _ = match &subject {
                Self::Lesson(lesson) => EXERCISES.keep_copy(&lesson.source),
                Self::Set(set) => set.link().map_or(Ok(()), |link| SETS.keep_copy(&link)),
            };
            let (handed_out, typed) = subject.name_keys();
            if let Some(name) = subject.short_name().filter(|name| !name.is_empty()) {
                let _ = storage::save_in_both(&handed_out, &name);
                storage::remove_in_tab(typed);
            }
        })
    }
}

/// What the trainer has entered.
#[derive(Clone, PartialEq)]
struct Order {
    subject: Subject,
    site: String,
    short_name: String,
}

impl Order {
    /// Whether the class gets the lab on a stick or in a network folder.
    fn is_for_one_file(&self) -> bool {
        self.site.trim().is_empty() || self.site.contains('\\')
    }

    fn pack(&self) -> Result<Pack, String> {
        let mut pack = match &self.subject {
            Subject::Lesson(lesson) => Pack::new(lesson.clone(), &self.site),
            Subject::Set(set) => Pack::of_set(set, &self.site)?,
        };
        if !self.short_name.is_empty() {
            pack.shorten(&self.short_name)?;
        }
        Ok(pack)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct FilesProps {
    pub(super) subject: Subject,
}

#[component]
pub(super) fn Files(FilesProps { subject }: &FilesProps) -> Html {
    let site = use_state(|| storage::load_own_or_last(SITE).unwrap_or_else(crate::state::route::site));
    let short_name = use_state(|| subject.short_name().unwrap_or_default());
    let saved = use_state(|| Ok(String::new()));
    let (shown, set_name, set_saved) = (subject.clone(), short_name.setter(), saved.setter());
    use_effect_with(subject.name_keys(), move |_| {
        set_name.set(shown.short_name().unwrap_or_default());
        set_saved.set(Ok(String::new()));
    });
    let order =
        Order { subject: subject.clone(), site: site.to_string(), short_name: short_name.trim().to_owned() };
    let offer = use_memo(order.clone(), |order| {
        let pack = order.pack()?;
        Ok::<_, String>((pack.address(1)?, pack.site_file()?))
    });
    let field = |text: &UseStateHandle<String>| {
        let text = text.setter();
        Callback::from(move |event: InputEvent| text.set(value(&event)))
    };
    let onsite = field(&site).reform(|event: InputEvent| {
        // Without storage, the user types the value again next time.
        let _ = storage::save_in_both(SITE, &value(&event));
        event
    });
    let named = subject.clone();
    let onname = field(&short_name).reform(move |event: InputEvent| {
        named.save_short_name(&value(&event));
        event
    });
    html! {
        <section class="card stack wizard-field">
            <h2>{ "3. Hand it out" }</h2>
            <label>{ "Address of the lab" }<input class="field" type="url" value={site.to_string()} oninput={onsite} /></label>
            if let Some(warning) = lab_workshop::site_warning(&site) { <p class="lesson-note is-warn">{ warning }</p> }
            <label>{ "Name for a short address, if you can put a file on that site" }
                <input class="field" spellcheck="false" autocapitalize="off" value={short_name.to_string()} oninput={onname} />
            </label>
            { match &*offer {
                Ok((address, file)) => render_outputs(&order, address, file, &saved.setter(), saved.as_deref() == Ok(PREPARING)),
                Err(why) => html! { <p class="quiet" role="status">{ why }</p> },
            } }
            { outcome(&saved) }
        </section>
    }
}

fn render_outputs(
    order: &Order,
    address: &str,
    file: &(String, String),
    set_status: &SetStatus,
    is_busy: bool,
) -> Html {
    let (link, source, why_keep) = match order.subject {
        Subject::Lesson(_) => {
            ("Link to variant 1", "Lesson file", "Keep the lesson file: you need it to mark the hand-ins.")
        }
        Subject::Set(_) => (
            "Link to the set",
            "Set file",
            "Keep the set file: it contains your selection and your own lessons.",
        ),
    };
    // A second job would cancel the first.
    let refused = is_busy.then(|| Reason::new("Another file is being prepared.", "Wait until it is saved."));
    let button = |label: &'static str, onpress, refused| {
        Button { icon: Some(Icon::Export), refused, ..Button::text(label, onpress) }.html()
    };
    let onfile = |output| {
        let (order, set_status) = (order.clone(), set_status.clone());
        Callback::from(move |()| {
            yew::platform::spawn_local(write_output(output, order.clone(), set_status.clone()))
        })
    };
    let ((name, text), set_status) = (file.clone(), set_status.clone());
    let onsource = Callback::from(move |()| match save(&name, text.as_bytes()) {
        Ok(_) if is_busy => (),
        saved => set_status.set(saved),
    });
    html! {
        <div class="stack wizard-field" onclick={order.subject.save_callback::<MouseEvent>()} oncopy={order.subject.save_callback::<Event>()}>
            <strong aria-hidden="true">{ link }</strong>
            <CopyField label={link} text={address.to_owned()} />
            if !order.short_name.is_empty() {
                <p>{ format!("Press {source}, and put {} beside the lab’s index.html. The address does not work until you do.", file.0) }</p>
            }
            if order.is_for_one_file() {
                <p>{ "If you have no web address, use “Lab in one file” for your class. The handout and the worksheet tell them to double-click it." }</p>
            }
            <div class="lesson-tools">
                { for FILES.map(|(label, output)| button(label, onfile(output), refused.clone())) }
                { button(source, onsource, None) }
            </div>
            <p class="quiet small">{ why_keep }</p>
        </div>
    }
}

/// The text of the site's one-file lab.
pub(super) async fn fetch_lab() -> Result<String, &'static str> {
    let lab = site_file::fetch(Output::OneFile.name()).await.ok().and_then(|it| String::from_utf8(it).ok());
    lab.ok_or("The site did not send wolfpack.html. Check the connection and try again.")
}

async fn write_output(output: Output, order: Order, set_status: SetStatus) {
    set_status.set(Ok(PREPARING.into()));
    let lab = match output.holds_lab() {
        true => fetch_lab().await,
        false if order.site.contains("://") => Ok(String::new()),
        false if order.is_for_one_file() && output != Output::Links => Ok(String::new()),
        false => Err(
            "Enter the full address at which participants open the lab, such as https://example.org/lab/ or file:///S:/class/wolfpack.html.",
        ),
    };
    match lab.map_err(str::to_owned).and_then(|lab| Ok((lab, order.pack()?))) {
        Ok((lab, pack)) => run_batch(
            "Preparing the lessons",
            pack.work_left(output),
            pack,
            move |pack, _| pack.prepare(output),
            move |pack| set_status.set(pack.and_then(|pack| save_file(&pack, output, &lab))),
        ),
        Err(why) => set_status.set(Err(why)),
    }
}

fn save_file(pack: &Pack, output: Output, lab: &str) -> Result<String, String> {
    let saved = save(output.name(), &pack.file(output, lab)?)?;
    Ok(saved + &pack.warning(output).map(|it| format!(" {it}")).unwrap_or_default())
}
