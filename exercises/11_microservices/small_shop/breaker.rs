same_as!(circuit_breaker_layer);
