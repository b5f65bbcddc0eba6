import api
import events
import infrastructure
import payment
import runtime
import shipping
import stock

if __name__ == "__main__":
    runtime.run(
        {
            "place_order": api.place_order,
            "get_order": api.get_order,
            "setup": infrastructure.setup,
            "announce": events.announce,
            "reserve_stock": events.consumer("placed", stock.reserve),
            "charge": events.consumer("reserved", payment.charge),
            "ship": events.consumer("paid", shipping.ship),
        }
    )
