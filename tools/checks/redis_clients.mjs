// Uses respd through ioredis and node-redis, with no settings but the address.

import assert from "node:assert/strict";
import Redis from "ioredis";
import { createClient } from "redis";

const url = `redis://127.0.0.1:${process.argv[2]}`;

for (const connect of [() => new Redis(url), () => createClient({ url }).connect()]) {
  const client = await connect();
  client.on("error", assert.ifError);
  assert.equal(await client.get("visits"), null);
  assert.equal(await client.set("visits", "40"), "OK");
  assert.deepEqual(await Promise.all([client.incr("visits"), client.incr("visits")]), [41, 42]);
  assert.equal(await client.expire("visits", 1000), 1);
  assert.equal(await client.del("visits"), 1);
  assert.equal(await client.quit(), "OK");
}
