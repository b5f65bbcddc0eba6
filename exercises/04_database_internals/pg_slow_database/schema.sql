CREATE TABLE products (id bigint PRIMARY KEY, stock integer NOT NULL);
CREATE TABLE orders (id bigint PRIMARY KEY, status text NOT NULL);
CREATE INDEX ON orders (status);
CREATE TABLE order_items (
    product_id bigint NOT NULL,
    order_id bigint NOT NULL REFERENCES orders,
    quantity integer NOT NULL,
    PRIMARY KEY (product_id, order_id)
);
