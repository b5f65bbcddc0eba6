mod api;
mod aws;
mod events;
mod http;
mod infrastructure;
mod orders;
mod payment;
mod runtime;
mod shipping;
mod stock;

use orders::State;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() -> Result {
    runtime::run(|function, event| match function {
        "place_order" => api::place_order(event),
        "get_order" => api::get_order(event),
        "setup" => infrastructure::setup().map(Into::into),
        "announce" => events::announce(event).map(Into::into),
        "reserve_stock" => events::consume(event, State::Placed, stock::reserve),
        "charge" => events::consume(event, State::Reserved, payment::charge),
        "ship" => events::consume(event, State::Paid, shipping::ship),
        _ => Err(format!("main.rs has no handler for {function}").into()),
    })
}
