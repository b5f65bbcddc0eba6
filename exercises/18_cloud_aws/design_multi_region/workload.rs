//! The traffic and the targets that the statement describes.

use backlings_capacity::{Data, Flow, Measure, Workload};

const ORDERS_PER_DAY: f64 = 48e6;
const ORDER_BYTES: f64 = 500.0;
const CART_BYTES: f64 = 2000.0;

pub fn part_2() -> Workload {
    let order = Flow {
        stored: vec![ORDERS_PER_DAY, 365.0],
        data: Data::Records,
        synchronous: true,
        p99_ms: 150.0,
        estimate: vec![Measure::Qps, Measure::Storage],
        ..flow("order", ORDERS_PER_DAY, ORDER_BYTES)
    };
    let status = Flow {
        reads: Some("order".into()),
        private: true,
        estimate: vec![Measure::Qps],
        ..flow("status", ORDERS_PER_DAY * 20.0, ORDER_BYTES)
    };

    let cart = Flow {
        stored: vec![50e6],
        data: Data::Records,
        volatile: true,
        ..flow("cart", 480e6, CART_BYTES)
    };
    let view_cart = Flow {
        reads: Some("cart".into()),
        private: true,
        ..flow("view_cart", 480e6, CART_BYTES)
    };

    Workload {
        availability: 0.9999,
        machines: 120,
        strict: true,
        flows: vec![order, status, cart, view_cart],
        ..Workload::default()
    }
}

pub fn part_3() -> Workload {
    Workload {
        survives_region_loss: true,
        ..part_2()
    }
}

fn flow(name: &str, per_day: f64, bytes: f64) -> Flow {
    Flow {
        name: name.into(),
        requests: vec![per_day],
        peak_factor: 3.0,
        bytes,
        p99_ms: 50.0,
        ..Flow::default()
    }
}
