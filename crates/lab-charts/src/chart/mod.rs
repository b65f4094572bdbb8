//! The charts. A new chart needs a line in the list below, and a file with `TITLE`, `ABOUT`, and a spec that has the
//! methods `table`, `summary`, `height` and `draw`.

use plotters::drawing::IntoDrawingArea;

use crate::svg::{Size, Svg, document, standalone, titled};
use crate::table::Table;

pub mod availability;
pub mod capacity;
pub mod client;
pub mod headroom;
pub mod io;
pub mod loads;
pub mod patching;
pub mod ports;
pub mod repair;
pub mod share;

macro_rules! charts {
    ($($module:ident: $Spec:ident),* $(,)?) => {
        /// Everything a chart shows, as plain data.
        #[derive(Clone, Debug, PartialEq)]
        pub enum Spec {
            $(#[doc = concat!("See [`", stringify!($module), "`].")] $Spec($module::$Spec),)*
        }

        pub const ALL: &[Kind] = &[$(Kind { name: stringify!($module), title: $module::TITLE, about: $module::ABOUT }),*];

        impl Spec {
            /// The entry of [`ALL`] this spec belongs to.
            pub fn kind(&self) -> Kind {
                match self {
                    $(Spec::$Spec(_) => Kind { name: stringify!($module), title: $module::TITLE, about: $module::ABOUT },)*
                }
            }

            /// The numbers behind the drawing.
            pub fn table(&self) -> Table {
                match self { $(Spec::$Spec(spec) => spec.table(),)* }
            }

            /// A one-sentence summary of the chart.
            pub fn summary(&self) -> String {
                match self { $(Spec::$Spec(spec) => spec.summary(),)* }
            }

            /// The height a chart of rows needs at this width, in CSS pixels; `None` if it can use any
            /// height.
            pub fn height(&self, width: u32) -> Option<u32> {
                match self { $(Spec::$Spec(spec) => spec.height(width),)* }
            }

            fn elements(&self, size: Size) -> String {
                let mut out = String::new();
                let area = Svg::new(&mut out, size).into_drawing_area();
                match self { $(Spec::$Spec(spec) => spec.draw(&area),)* }
                    .expect("the backend writes into a string and coordinates lie inside the area");
                drop(area);
                out
            }
        }
    };
}

charts! {
    client: Client,
    availability: Availability,
    loads: Loads,
    io: Io,
    share: Share,
    repair: Repair,
    capacity: Capacity,
    ports: Ports,
    patching: Patching,
    headroom: Headroom,
}

/// One kind of chart, for pickers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    /// Name in files and addresses.
    pub name: &'static str,
    pub title: &'static str,
    /// One sentence: how to read it.
    pub about: &'static str,
}

/// Smallest drawing that still has room for axes and a line.
const SMALLEST: Size = Size { width: 160, height: 100 };

impl Spec {
    /// The chart as SVG at real pixel size; the title element carries the summary.
    pub fn svg(&self, size: Size) -> String {
        let size = self.enlarged(size);
        document(&self.elements(size), size, &self.summary())
    }

    /// The chart as an SVG file for a slide, under its title, and the size of the whole.
    pub fn file(&self, size: Size) -> (String, Size) {
        let size = self.enlarged(size);
        let (elements, whole) = titled(&self.elements(size), size, self.kind().title);
        (standalone(&document(&elements, whole, &self.summary())), whole)
    }

    /// What the chart shows at a point of its drawing. `None` outside the plot, and if the chart has no axis of time.
    pub fn readout(&self, width: u32, point: (i32, i32)) -> Option<String> {
        let width = width.max(SMALLEST.width);
        match self {
            Self::Availability(chart) => chart.readout(width, point),
            Self::Client(chart) => chart.readout(width, point),
            Self::Io(chart) => chart.readout(width, point),
            Self::Repair(chart) => chart.readout(width, point),
            // The plan has a cursor of its own, and the other charts write each value beside its bar.
            Self::Patching(_)
            | Self::Loads(_)
            | Self::Share(_)
            | Self::Capacity(_)
            | Self::Ports(_)
            | Self::Headroom(_) => None,
        }
    }

    fn enlarged(&self, size: Size) -> Size {
        let width = size.width.max(SMALLEST.width);
        Size { width, height: size.height.max(self.height(width).unwrap_or(SMALLEST.height)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_chart_kind_has_a_title_and_a_unique_name() {
        for kind in ALL {
            assert!(!kind.title.is_empty() && kind.about.ends_with('.'));
            assert_eq!(ALL.iter().filter(|other| other.name == kind.name).count(), 1);
        }
    }
}
