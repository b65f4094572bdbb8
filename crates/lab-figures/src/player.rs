//! The player of one figure: it plays the experiments whenever a control changes, and seeks in the finished runs.
//!
//! The work is done in small pieces: the current settings first, and the map of other settings last. The previous drawing
//! stays on screen until the next one is ready.

use lab_design::{BuiltLabs, Experiment, Playing, Run};
use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Rect};

use crate::chapters::{Chapter, Track};
use crate::controls::{Change, Control, Settings, differences};
use crate::sheet::{GAP, Sheet, Viewer};
use crate::{AfterChange, Figure, Reading, address};

/// A narrower sheet has no room for a pinned setting beside the present one.
const SIDE_BY_SIDE: i32 = 800;
const INVITATION: &str = "What do you expect? Press Page Down or Play to find out.";

pub struct Player {
    figure: Box<dyn Figure>,
    settings: Settings,
    /// The last finished take. It stays on screen until the next one is ready.
    shown: Option<Recording>,
    pinned: Option<Recording>,
    next: Option<Replay>,
    next_pinned: Option<Replay>,
    labs: BuiltLabs,
    /// On the track of the shown take.
    place: u32,
    /// The position at which playback will pause.
    stop: Option<u32>,
    /// Nothing plays unless the user asks for it.
    is_still: bool,
    /// The result stays hidden until its chapter is reached, and a step goes from one sentence to the next.
    pub(crate) is_lecture: bool,
    is_surveyed: bool,
    /// The open tab of a small sheet.
    pub tab: usize,
    /// Why the experiments could not be played.
    pub failure: Option<String>,
}

/// The finished runs for one setting.
struct Recording {
    settings: Settings,
    runs: Vec<Run>,
    reading: Box<dyn Reading>,
    track: Track,
}

/// A take that is being made.
struct Replay {
    settings: Settings,
    waiting: std::vec::IntoIter<Experiment>,
    playing: Option<Playing>,
    runs: Vec<Run>,
}

impl Replay {
    fn new(figure: &dyn Figure, settings: Settings) -> Self {
        Self { waiting: figure.experiments(&settings).into_iter(), settings, playing: None, runs: Vec::new() }
    }

    fn advance(&mut self, figure: &dyn Figure, labs: &mut BuiltLabs) -> Option<Result<Recording, String>> {
        if let Some(playing) = &mut self.playing {
            match playing.advance(labs)? {
                Ok(run) => self.runs.push(run),
                Err(why) => return Some(Err(why)),
            }
        }
        self.playing = self.waiting.next().map(|experiment| experiment.begin(labs));
        self.playing.is_none().then(|| {
            let (settings, runs) = (self.settings.clone(), std::mem::take(&mut self.runs));
            let reading = figure.read(&settings, &runs);
            Ok(Recording { track: Track::new(reading.chapters()), settings, runs, reading })
        })
    }
}

impl Recording {
    fn seek(&mut self, place: u32) {
        let time = self.track.time_at(place);
        self.runs.iter_mut().for_each(|run| run.session.seek(run.began + time));
    }

    fn result(&self) -> &str {
        &self.track.chapters[self.track.chapters.len() - 1].sentence
    }
}

impl Player {
    /// The player starts as soon as it can. With `is_still`, it shows the end instead.
    pub fn new(
        figure: Box<dyn Figure>,
        settings: Settings,
        pinned: Option<Settings>,
        is_still: bool,
    ) -> Self {
        Self {
            next: Some(Replay::new(&*figure, settings.clone())),
            next_pinned: pinned.map(|pinned| Replay::new(&*figure, pinned)),
            figure,
            settings,
            shown: None,
            pinned: None,
            labs: BuiltLabs::default(),
            place: if is_still { u32::MAX } else { 0 },
            stop: (!is_still).then_some(u32::MAX),
            is_still,
            is_lecture: false,
            is_surveyed: false,
            tab: 0,
            failure: None,
        }
    }

    pub fn figure(&self) -> &dyn Figure {
        &*self.figure
    }

    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn controls(&self) -> Vec<Control> {
        self.figure.controls(&self.settings)
    }

    pub fn set(&mut self, changes: &[Change]) {
        let settings = self.settings.with(changes).fitted(&*self.figure);
        if settings != self.settings {
            self.next = Some(Replay::new(&*self.figure, settings.clone()));
            self.settings = settings;
        }
    }

    /// The settings of one of the figure's examples.
    pub fn set_example(&mut self, changes: &[Change]) {
        self.set(&[changes, self.figure.about().defaults].concat());
    }

    /// Keeps the present settings for comparison, or drops those that were kept.
    pub fn toggle_pin(&mut self) {
        let is_pinned = self.pinned_settings().is_some();
        self.next_pinned = (!is_pinned).then(|| Replay::new(&*self.figure, self.settings.clone()));
        self.pinned = None;
    }

    pub fn pinned_settings(&self) -> Option<&Settings> {
        self.next_pinned.as_ref().map(|it| &it.settings).or(self.pinned.as_ref().map(|it| &it.settings))
    }

    /// The pinned setting and the present one: how each differs from the other, and its result.
    pub fn comparison(&self) -> Option<[(String, &str); 2]> {
        let (pinned, shown) = (self.visible_pin()?, self.shown.as_ref()?);
        Some([(pinned, shown), (shown, pinned)].map(|(take, other)| {
            (
                differences(&self.figure.controls(&take.settings), &take.settings, &other.settings),
                take.result(),
            )
        }))
    }

    fn visible_pin(&self) -> Option<&Recording> {
        self.pinned.as_ref().filter(|_| self.tells_result())
    }

    /// Whether anything on screen may show how the run ends.
    pub fn tells_result(&self) -> bool {
        let is_at_result = |track: &Track| track.index_at(self.place) + 1 == track.chapters.len();
        !self.is_lecture || self.place > 0 && self.track().is_some_and(is_at_result)
    }

    pub fn address(&self) -> String {
        address::write(&*self.figure, &self.settings, self.pinned_settings())
    }

    /// Whether the drawing still belongs to earlier settings.
    pub fn is_behind(&self) -> bool {
        self.next.is_some()
    }

    pub fn has_work(&self) -> bool {
        self.next.is_some() || self.next_pinned.is_some() || self.shown.is_some() && !self.is_surveyed
    }

    /// Does a small piece of the work that is left, the most urgent first.
    pub fn work(&mut self) {
        if let Some(replay) = &mut self.next {
            let Some(take) = replay.advance(&*self.figure, &mut self.labs) else { return };
            self.next = None;
            self.failure = take.map(|take| self.show(take)).err();
        } else if let Some(replay) = &mut self.next_pinned {
            let Some(take) = replay.advance(&*self.figure, &mut self.labs) else { return };
            (self.next_pinned, self.pinned) = (None, take.ok());
            self.pinned.iter_mut().for_each(|take| take.seek(take.track.end()));
        } else {
            let mut takes = self
                .shown
                .iter_mut()
                .chain(self.pinned.iter_mut().filter(|it| !it.reading.overlays_pinned()));
            self.is_surveyed = !takes.any(|take| take.reading.survey());
            return;
        }
        self.is_surveyed = false;
    }

    fn show(&mut self, take: Recording) {
        let end = take.track.end();
        let place = match (&self.shown, self.figure.about().after_change) {
            (None, _) => self.place,
            (Some(old), AfterChange::Stay) => {
                (u64::from(self.place) * u64::from(end) / u64::from(old.track.end())) as u32
            }
            (Some(old), AfterChange::KeepTime)
                if old.track.index_at(self.place) + 1 < old.track.chapters.len() =>
            {
                take.track.place_at(old.track.time_at(self.place))
            }
            (Some(_), AfterChange::PlayAgain) if !self.is_still => {
                self.stop = Some(u32::MAX);
                0
            }
            (Some(_), AfterChange::KeepTime | AfterChange::ShowEnd | AfterChange::PlayAgain) => end,
        };
        self.shown = Some(take);
        self.move_to(place);
    }

    fn move_to(&mut self, place: u32) {
        let Some(take) = &mut self.shown else { return self.place = place };
        self.place = place.min(take.track.end());
        take.seek(self.place);
        self.stop = self.stop.filter(|stop| self.place < take.track.end().min(*stop));
    }

    pub fn track(&self) -> Option<&Track> {
        self.shown.as_ref().map(|take| &take.track)
    }

    pub fn place(&self) -> u32 {
        self.place
    }

    pub fn chapter(&self) -> Option<&Chapter> {
        self.track().map(|track| &track.chapters[track.index_at(self.place)])
    }

    /// What stands under the drawing. `None` until the first runs are ready.
    pub fn sentence(&self) -> Option<&str> {
        let is_asking = self.is_lecture && self.place == 0;
        let told = self.chapter().map(|it| if is_asking { INVITATION } else { it.sentence.as_str() });
        self.failure.as_deref().or(told)
    }

    /// The simulated time since the first chapter began.
    pub fn time(&self) -> SimDuration {
        let since_first = |track: &Track| track.time_at(self.place).saturating_sub(track.chapters[0].from);
        self.track().map_or(SimDuration::ZERO, since_first)
    }

    /// The runs at the moment shown.
    pub fn runs(&self) -> &[Run] {
        self.shown.as_ref().map_or(&[], |take| &take.runs)
    }

    pub fn run_names(&self) -> Vec<String> {
        self.shown.as_ref().map(|take| take.reading.run_names()).unwrap_or_default()
    }

    pub fn is_playing(&self) -> bool {
        self.stop.is_some()
    }

    /// Plays or pauses. At the end it plays again from the beginning.
    pub fn toggle_playing(&mut self) {
        self.stop = if self.is_playing() { None } else { Some(u32::MAX) };
        if self.is_playing() && self.track().is_some_and(|track| self.place == track.end()) {
            self.move_to(0);
        }
    }

    /// Pauses at a place.
    pub fn scrub(&mut self, place: u32) {
        self.stop = None;
        self.move_to(place);
    }

    /// Lets milliseconds pass on screen.
    pub fn tick(&mut self, milliseconds: u32) {
        if let Some(stop) = self.stop.filter(|_| self.shown.is_some()) {
            self.move_to((self.place + milliseconds).min(stop));
        }
    }

    /// Plays one more chapter, or skips to the end of the one that is playing. Returns false at the very end.
    pub fn step_forward(&mut self) -> bool {
        let Some(track) = self.track() else { return true };
        if self.place == track.end() {
            return false;
        }
        let goal = self.step_around(track, self.place + 1).1;
        if self.is_playing() || self.is_still {
            self.scrub(goal)
        } else {
            self.stop = Some(goal)
        }
        true
    }

    /// Goes back to the end of the chapter before. Returns false at the very beginning.
    pub fn step_back(&mut self) -> bool {
        let Some(track) = self.track() else { return true };
        let (was, goal) = (self.place, self.step_around(track, self.place).0.saturating_sub(1));
        self.scrub(goal);
        was > 0
    }

    /// The first and the last place of the step that holds this place.
    fn step_around(&self, track: &Track, place: u32) -> (u32, u32) {
        let index = track.index_at(place);
        if self.is_lecture { track.places_of_sentence(index) } else { track.places(index) }
    }

    /// Draws the figure for a frame of this size in CSS pixels. `None` until the first runs are ready.
    pub fn draw(&self, frame: (i32, i32)) -> Option<Sheet> {
        let mut sheet = Sheet::new(frame, self.tab);
        sheet.viewer = if self.tells_result() { Viewer::User } else { Viewer::Class };
        let area = sheet.area();
        self.draw_into(&mut sheet, area)?;
        Some(sheet)
    }

    /// The figure as a picture that stands alone, with its title, its comparison and its sentence.
    pub fn poster(&self) -> Option<Sheet> {
        const CAPTION: i32 = 32;
        let captions = self.captions()?;
        let mut sheet = Sheet::new((1_280, 672 + 48 * captions.len() as i32), 0);
        sheet.viewer = Viewer::Reader;
        let Rect { width, height, .. } = sheet.area();
        sheet.rect(sheet.area(), 0, "f-paper");
        let title = format!("{} (simulated by Wolfpack)", self.figure.about().title);
        sheet.text((2 * GAP, 20), &title, Font::Name, "");
        let inner = Rect::new(GAP, 30, width - 2 * GAP, height - 30 - CAPTION * captions.len() as i32);
        self.draw_into(&mut sheet, inner)?;
        for (y, caption) in (inner.bottom()..).step_by(CAPTION as usize).zip(captions) {
            sheet.paragraph(Rect::new(2 * GAP, y, width - 4 * GAP, CAPTION), &caption, Font::Name, "");
        }
        Some(sheet)
    }

    /// The paragraphs under a poster.
    fn captions(&self) -> Option<Vec<String>> {
        let sentence = &self.chapter()?.sentence;
        let Some([pinned, now]) = self.comparison().filter(|[pinned, _]| !pinned.0.is_empty()) else {
            return Some(vec![sentence.clone()]);
        };
        let moment = (sentence != now.1).then(|| format!("At the moment shown: {sentence}"));
        let both = [format!("Pinned ({}): {}", pinned.0, pinned.1), format!("Now ({}): {}", now.0, now.1)];
        Some(both.into_iter().chain(moment).collect())
    }

    fn draw_into(&self, sheet: &mut Sheet, area: Rect) -> Option<()> {
        let shown = self.shown.as_ref()?;
        let beside =
            self.visible_pin().filter(|_| !shown.reading.overlays_pinned() && area.width >= SIDE_BY_SIDE);
        let Some(pinned) = beside else {
            shown.reading.draw(sheet, area, &shown.runs, self.visible_pin().map(|take| &*take.reading));
            return Some(());
        };
        let half = (area.width - 3 * GAP) / 2;
        for (x, heading, take) in [(area.x, "Pinned", pinned), (area.right() - half, "Now", shown)] {
            // Only the second half, the present setting, answers to the pointer.
            sheet.hotspots.clear();
            sheet.description.begin(heading);
            sheet.text((x + 2, area.y + 12), heading, Font::Name, "");
            take.reading.draw(sheet, Rect::new(x, area.y + 18, half, area.height - 18), &take.runs, None);
        }
        Some(())
    }
}
