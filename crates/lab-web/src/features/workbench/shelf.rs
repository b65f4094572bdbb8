//! The parts that can be added.

use lab_workbench::{Part, Stock};
use yew::prelude::*;

use super::bench::id_of;
use super::tiles::Painter;
use crate::widget::icon::{Icon, icon};

impl Painter<'_> {
    pub(super) fn shelf(&self) -> Html {
        let is_lit = |stock: &Stock| self.light(Part::Shelf(*stock)).is_some();
        html! {
            <section class="bench-shelf" aria-label="Parts">
                <header><h2>{ "Parts" }</h2><p class="quiet small">{ "Drag or click a part." }</p></header>
                { for Stock::COMMON.map(|stock| self.stock(stock)) }
                <details open={Stock::MORE.iter().any(is_lit)}>
                    <summary>{ "More parts" }</summary>
                    <div>{ for Stock::MORE.map(|stock| self.stock(stock)) }</div>
                </details>
            </section>
        }
    }

    fn stock(&self, stock: Stock) -> Html {
        let part = Part::Shelf(stock);
        let (shape, colour) = match stock {
            Stock::Host => (Icon::Host, ""),
            Stock::Network | Stock::Switch => (Icon::Network, "net-client"),
            Stock::Fabric => (Icon::Network, "net-storage"),
            Stock::Array | Stock::FibreChannelArray => (Icon::Table, "net-storage"),
            Stock::Lun | Stock::ThinLun | Stock::Drives | Stock::Dvd => (Icon::Disk, "net-storage"),
            Stock::Vm => (Icon::Vm, "net-client"),
            Stock::Site => (Icon::Bricks, ""),
            Stock::Share => (Icon::Share, "net-migration"),
        };
        html! {
            <button type="button" id={id_of(part)} class={classes!("stock", colour, self.light(part))}
                data-name={stock.title()} data-drag={part.key()}
                onclick={self.bench.callback(move |bench, _| bench.click(part))}>
                { icon(shape) }{ stock.title() }
            </button>
        }
    }
}
