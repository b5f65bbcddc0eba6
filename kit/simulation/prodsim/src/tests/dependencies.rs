use tokio::time::{sleep, timeout};

use super::{idle_pod, ms};
use crate::database::{DatabaseOptions, Error, PoolOptions};
use crate::http::{Request, Response};
use crate::upstream::Reply;
use crate::{params, run};

const POOL: PoolOptions = PoolOptions {
    max_connections: 2,
    acquire_timeout: ms(100),
};
const BOOKS: &str = "CREATE TABLE books (id INTEGER PRIMARY KEY, year INTEGER);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)
    INSERT INTO books SELECT i, i FROM n;";

#[test]
fn a_full_scan_takes_longer_than_an_index_lookup() {
    run(1, async |sim| {
        sim.database("db", DatabaseOptions::default()).set_up(BOOKS);
        let pool = idle_pod(sim).await.database("db", POOL);
        let time = async |sql| {
            let start = sim.now();
            let rows = pool.query(sql, params![7]).await.unwrap();
            assert_eq!(rows[0].int("id"), 7);
            sim.now() - start
        };
        assert!(time("SELECT id FROM books WHERE id = ?1").await <= ms(3));
        assert!(time("SELECT id FROM books WHERE year = ?1").await >= ms(30));
    });
}

#[test]
fn the_pool_and_the_server_both_limit_connections() {
    run(1, async |sim| {
        let options = DatabaseOptions {
            max_connections: 3,
            ..DatabaseOptions::default()
        };
        let server = sim.database("db", options);
        let pod = idle_pod(sim).await;
        let (first, second) = (pod.database("db", POOL), pod.database("db", POOL));
        let held = (first.acquire().await, first.acquire().await);
        assert_eq!(first.acquire().await.err(), Some(Error::PoolTimedOut));
        let _third = second.acquire().await.unwrap();
        let fourth = second.acquire().await;
        assert_eq!(fourth.err(), Some(Error::TooManyConnections));
        drop(held);
        assert_eq!((server.connections(), server.connections_in_use()), (3, 1));
        first.close();
        assert_eq!(first.acquire().await.err(), Some(Error::PoolClosed));
    });
}

#[test]
fn a_replica_applies_committed_writes_after_its_lag() {
    run(1, async |sim| {
        let primary = sim.database("primary", DatabaseOptions::default());
        sim.replica("replica", &primary)
            .set_replication_lag(ms(500));
        primary.set_up(BOOKS);
        let pod = idle_pod(sim).await;
        let mut writer = pod.database("primary", POOL).acquire().await.unwrap();
        let mut reader = pod.database("replica", POOL).acquire().await.unwrap();
        let (delete, count) = (
            "DELETE FROM books WHERE id = ?1",
            "SELECT count(*) AS n FROM books",
        );
        let rolled_back = writer.transaction(|tx| {
            tx.execute(delete, params![1])?;
            tx.execute("INSERT INTO books VALUES (2, 0)", params![])
        });
        assert!(matches!(rolled_back.await, Err(Error::Constraint(_))));
        assert_eq!(writer.execute(delete, params![3]).await, Ok(1));
        assert_eq!((writer.lsn().await, reader.lsn().await), (1, 0));
        sleep(ms(500)).await;
        assert_eq!(reader.lsn().await, 1);
        assert_eq!(
            reader.query(count, params![]).await.unwrap()[0].int("n"),
            999
        );
        assert_eq!(
            reader.execute(delete, params![4]).await,
            Err(Error::ReadOnly)
        );
    });
}

#[test]
fn an_upstream_keeps_working_on_canceled_requests() {
    run(1, async |sim| {
        let upstream = sim.upstream("tax", 1, |_| Reply::after(100, Response::ok(1)));
        let client = idle_pod(sim).await.client("tax");
        for _ in 0..3 {
            let call = timeout(ms(10), client.send(Request::get("/")));
            assert!(call.await.is_err());
        }
        assert_eq!(upstream.queue_delay(), ms(270));
    });
}

#[test]
fn cache_entries_expire() {
    run(1, async |sim| {
        sim.cache("redis");
        let cache = idle_pod(sim).await.cache("redis");
        assert!(cache.set_if_absent("key", 1.into(), ms(100)).await);
        assert!(!cache.set_if_absent("key", 2.into(), ms(100)).await);
        assert_eq!(cache.get("key").await, Some(1.into()));
        sleep(ms(100)).await;
        assert_eq!(cache.get("key").await, None);
    });
}

#[test]
fn a_new_consumer_resumes_after_the_committed_record() {
    run(1, async |sim| {
        let topic = sim.topic("orders", 2);
        let records = ["a", "b", "c"].map(|payload| topic.produce("key", payload));
        let pod = idle_pod(sim).await;
        let mut consumer = pod.consumer("orders");
        assert_eq!(consumer.poll(2).await, records[..2]);
        consumer.commit(&records[0]).await;
        assert_eq!(consumer.poll(2).await, records[2..]);
        assert_eq!(pod.consumer("orders").poll(9).await, records[1..]);
        assert_eq!(topic.lag(), 2);
    });
}
