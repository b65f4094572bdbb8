//! The charts, against their golden files.

mod availability;
mod client;
mod plan;
mod pool;
mod ports;
mod rates;

fn assert_golden(name: &str, svg: &str) {
    expect_test::expect_file![format!("../golden/{name}")].assert_eq(svg);
}
