same_as!(futex_mutex);
