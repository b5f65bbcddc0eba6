CREATE TABLE accounts (id bigint PRIMARY KEY, customer bigint NOT NULL, balance bigint NOT NULL);
CREATE INDEX ON accounts (customer);
CREATE TABLE loans (customer bigint NOT NULL, amount bigint NOT NULL);

INSERT INTO accounts VALUES (1, 7, 60), (2, 7, 40), (3, 8, 500);
