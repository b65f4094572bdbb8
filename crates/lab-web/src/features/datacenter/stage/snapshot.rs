//! The picture of a lab at one moment, which nothing changes.

use std::rc::Rc;

use lab_stage::scene::Scene;
use yew::prelude::*;

use super::svg::Picture;
use crate::widget::measure;

#[derive(Properties, PartialEq)]
pub(crate) struct SnapshotProps {
    pub scene: Rc<Scene>,
}

#[component]
pub(crate) fn Snapshot(SnapshotProps { scene }: &SnapshotProps) -> Html {
    let frame = use_node_ref();
    let (width, height) = measure::use_size(&frame);
    let drawing = use_memo((scene.clone(), width, height), |(scene, ..)| {
        (width > 0).then(|| Rc::new(lab_stage::layout::draw(scene, (width as i32 - 1, height as i32 - 1))))
    });
    html! {
        <div class="stage">
            <div class="diagram" ref={frame}>
                if let Some(drawing) = (*drawing).clone() { <Picture {drawing} onselect={Callback::noop()} /> }
            </div>
            { super::in_words(scene, drawing.as_deref()) }
        </div>
    }
}
