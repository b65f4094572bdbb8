//! The lab logs every event of membership and quorum (facts: events), or the list says why it cannot occur.

const LIST: &str = include_str!("../../events.txt");

#[test]
fn logged_event_ids_match_the_event_list() {
    for line in LIST.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (id, standing) = line.split_once(' ').expect("a number and how it stands");
        let filed = lab_world::event::is_logged(id.parse().expect("a line begins with an id"));
        assert_eq!(filed, standing == "filed", "{line}");
    }
}

#[test]
fn event_ids_are_sorted_and_unique() {
    let ids: Vec<u32> = LIST.lines().filter_map(|line| line.split(' ').next()?.parse().ok()).collect();
    assert!(ids.is_sorted_by(|a, b| a < b) && ids.len() > 50);
}
