same_as!(redis_cache_layer);
