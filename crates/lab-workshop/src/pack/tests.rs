use std::io::{Cursor, read_to_string};

use lab_lessons::Saved;
use zip::ZipArchive;

use super::*;

const EXAMPLE: &str = include_str!("../../../../docs/scripts/sql1.lesson.md");
const SITE: &str = "https://lab.example/lab";

const TWO_STEPS: &str = "---\ntitle: <i>{links}\u{1}\nchapter: A & B\n---\n```start\nUse-LabPreset two-node-csv\n```\n\
    ## Guess\n```predict\nWhere to?\n- [ ] Nowhere\n  It moves.\n- [x] HV2\n  The other host.\n```\nMove it.\n\
    ```check 2 points: SQL1 is on HV2\nSQL1 online on HV2\n```\n\
    ```solution\nMove-ClusterVirtualMachineRole SQL1 -Node HV2\n```\n\
    ```answer\nIt runs on {{ (Get-ClusterGroup SQL1).OwnerNode }}.\n```\n\
    ## Back\n```check 1 point: SQL1 is back\nSQL1 online on HV1\n```\n";

fn own(text: &str) -> Member {
    Member::own(Lesson::read(text).expect("it is a lesson").into())
}

fn monday() -> LessonSet {
    let mut set = LessonSet::new("Monday");
    let members = Member::of_course().take(2).chain([own(EXAMPLE), own(TWO_STEPS)]);
    members.into_iter().try_for_each(|member| set.add(member)).expect("the titles differ");
    set
}

fn bytes(mut pack: Pack, output: Output) -> Vec<u8> {
    (0..pack.work_left(output)).try_for_each(|_| pack.prepare(output)).expect("all start");
    pack.file(output, &format!("{SLOT}</nav>")).expect("it has the slot")
}

fn text(pack: Pack, output: Output) -> String {
    String::from_utf8(bytes(pack, output)).expect("it is text")
}

#[test]
fn a_set_is_one_scorm_item_whose_menu_lists_the_lessons_by_chapter() {
    let pack = Pack::of_set(&monday(), "").expect("it has a link");
    let mut package = ZipArchive::new(Cursor::new(bytes(pack, Output::Scorm))).expect("it is a ZIP file");
    let [manifest, page] = ["imsmanifest.xml", "index.html"]
        .map(|name| read_to_string(package.by_name(name).expect("it is there")).expect("it is text"));
    assert_eq!((manifest.matches("<item ").count(), package.len()), (1, 4));
    assert_eq!(["<option ", "<optgroup "].map(|tag| page.matches(tag).count()), [4, 2]);
    assert!(page.contains("A &amp; B") && page.contains("&lt;i&gt;{links}"));
    for file in manifest.split("<file href=\"").skip(1).filter_map(|rest| rest.split('"').next()) {
        assert!(package.by_name(file).is_ok(), "{file}");
    }
}

#[test]
fn a_worksheet_has_every_step_and_only_its_key_has_the_answers() {
    let page = text(Pack::new(own(TWO_STEPS).lesson, SITE), Output::Worksheet);
    let (sheet, key) = page.split_once("Answer key").expect("it has a key");
    for words in
        ["Step 1: Guess", "<li>Nowhere</li>", "Move it.", "SQL1 is on HV2", "Step 2: Back", "SQL1 is back"]
    {
        assert!(sheet.contains(words), "{words}");
    }
    for words in ["Right: HV2", "It moves.", "-Node HV2", "It runs on HV2.", "has no solution"] {
        assert!(key.contains(words) && !sheet.contains(words), "{words}");
    }
    assert!(!page.contains("<i>"));
}

#[test]
fn short_urls_redirect_to_the_lesson_variants() {
    let lesson = Pack::new(own(EXAMPLE).lesson, SITE);
    for (mut pack, file) in
        [(lesson, "day-1.lesson.md"), (Pack::of_set(&monday(), SITE).unwrap(), "day-1.set.txt")]
    {
        assert!(pack.shorten("../day").is_err());
        pack.shorten("day-1").expect("it is a name");
        let (name, text) = pack.site_file().expect("it has a link");
        let address = pack.address(3).expect("it is short");
        let fragment = address.strip_prefix("https://lab.example/lab/").expect("the folder has its slash");
        let link = ShortAddress::read(fragment).and_then(|it| it.link(&text)).expect("the file fits");
        let variant =
            LessonSet::read(&link).map(|it| it.variant).or_else(|_| Saved::read(&link).map(|it| it.variant));
        assert_eq!((name.as_str(), variant), (file, Ok(3)));
    }
}

#[test]
fn any_selection_from_the_course_has_a_link_that_fits_a_qr_code() {
    let mut set = LessonSet::whole_course();
    let address =
        |set: &LessonSet| Pack::of_set(set, SITE).and_then(|pack| pack.address(1)).expect("it has a link");
    assert_eq!(address(&set), "https://lab.example/lab/#learn");
    set.reorder(0, 1);
    // A longer code is too fine to be read from a projector.
    assert!(address(&set).len() <= 1_000, "{}", address(&set).len());
    assert_eq!(LessonSet::read(&address(&set)), Ok(set));
}

#[test]
fn a_handout_for_the_single_file_lab_gives_its_location_instead_of_a_link() {
    assert!(crate::paper::link("#x1.abc").contains("<b>wolfpack.html</b>, which you get from your trainer."));
    let on_a_share = crate::paper::link(&(site::tidy(r"S:\my class") + "#x1.abc"));
    assert!(on_a_share.contains(r"<code>S:\my class</code>") && !on_a_share.contains("x1"), "{on_a_share}");
}

#[test]
fn a_handout_for_the_single_file_lab_lists_only_its_variants() {
    let pages = |site| Pack::of_set(&LessonSet::whole_course(), site).expect("it packs").variants_on_paper();
    assert_eq!(pages(""), 1);
    assert!(pages(SITE) > 1);
}

#[test]
fn the_worksheet_of_a_set_names_its_variant_only_where_there_are_others() {
    for (lessons, count) in [(&[EXAMPLE, TWO_STEPS][..], 1), (&[TWO_STEPS], 0)] {
        let mut set = LessonSet::new("Monday");
        lessons.iter().try_for_each(|text| set.add(own(text))).expect("the titles differ");
        let page = text(Pack::of_set(&set, SITE).expect("it has a link"), Output::Worksheet);
        assert_eq!(["Variant 1 · ", "is for variant 1."].map(|it| page.matches(it).count()), [count; 2]);
    }
}

#[test]
fn the_trainer_is_warned_of_a_link_that_is_too_long_to_print() {
    let warning =
        |site: &str| Pack::of_set(&LessonSet::whole_course(), site).unwrap().warning(Output::Handout);
    assert!(warning(&format!("https://example.org/{}/", "a".repeat(3_000))).is_some());
    assert_eq!(warning("https://example.org/"), None);
}
