//! A blocking AMQP client with one channel, for what the tests do themselves.

use std::io::{self, BufReader, Write};
use std::net::TcpStream;
use std::time::Duration;

use http_tests::ServerUrl;

use crate::event::Message;
use crate::wire::{self, Content, Encoder, Frame, Method};

const TIMEOUT: Duration = Duration::from_secs(30);

const CHANNEL: u16 = 1;

/// RabbitMQ's default.
const FRAME_MAX: u32 = 128 * 1024;

pub(crate) struct Client(BufReader<TcpStream>);

impl Client {
    pub(crate) fn connect(url: &ServerUrl) -> io::Result<Self> {
        let mut stream = TcpStream::connect_timeout(&url.address, TIMEOUT)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.set_nodelay(true)?;
        stream.write_all(wire::PROTOCOL_HEADER)?;
        let mut client = Self(BufReader::new(stream));
        if !is_method(&Frame::read(&mut client.0)?, wire::CONNECTION_START) {
            return Err(io::Error::other("the server doesn't speak AMQP 0-9-1"));
        }
        let login = format!("\0{}\0{}", url.user, url.password);
        let start = Encoder::default().blob(&[]).name("PLAIN");
        let start = start.blob(login.as_bytes()).name("en_US");
        client.call_on(0, wire::CONNECTION_START_OK, start)?;
        let no_heartbeats = Encoder::default().short(CHANNEL).long(FRAME_MAX).short(0);
        client.send(&[Frame::method(0, wire::CONNECTION_TUNE_OK, no_heartbeats)])?;
        let open = Encoder::default().name("/").name("").octet(0);
        client.call_on(0, wire::CONNECTION_OPEN, open)?;
        client.open_channel()?;
        Ok(client)
    }

    /// Publishes a message and waits for the confirm. Returns false if no queue got it.
    pub(crate) fn publish(&mut self, message: &Message) -> io::Result<bool> {
        self.send(&Frame::publish(CHANNEL, message))?;
        let mut is_returned = false;
        while let Some(frame) = self.reply()? {
            match frame.as_method() {
                Some((wire::BASIC_RETURN, _)) => is_returned = true,
                Some((method, _)) => return Ok(method == wire::BASIC_ACK && !is_returned),
                // This is the content of a returned message.
                None => {}
            }
        }
        Ok(false)
    }

    /// Returns the number of a queue's consumers, or `None` if the queue doesn't exist.
    pub(crate) fn consumers(&mut self, queue: &str) -> io::Result<Option<u32>> {
        let passive = named(queue).octet(1).blob(&[]);
        let reply = self.call(wire::QUEUE_DECLARE, passive)?;
        let Some((_, mut fields)) = reply.as_ref().and_then(Frame::as_method) else {
            return Ok(None);
        };
        let (_name, _messages) = (fields.name()?, fields.long()?);
        fields.long().map(Some)
    }

    /// Removes and returns the ready messages that are `selected`, and requeues the others.
    pub(crate) fn take(
        &mut self,
        queue: &str,
        selected: impl Fn(&Message) -> bool,
    ) -> io::Result<Vec<Message>> {
        let (mut taken, mut verdicts) = (Vec::new(), Vec::new());
        while let Some((tag, message)) = self.get(queue)? {
            let tag = Encoder::default().long_long(tag);
            verdicts.push(if selected(&message) {
                taken.push(message);
                Frame::method(CHANNEL, wire::BASIC_ACK, tag.octet(0))
            } else {
                Frame::method(CHANNEL, wire::BASIC_REJECT, tag.octet(1))
            });
        }
        self.send(&verdicts)?;
        Ok(taken)
    }

    pub(crate) fn delete_queue(&mut self, name: &str) -> io::Result<()> {
        let reply = self.call(wire::QUEUE_DELETE, named(name).octet(0));
        reply.map(drop)
    }

    pub(crate) fn delete_exchange(&mut self, name: &str) -> io::Result<()> {
        let reply = self.call(wire::EXCHANGE_DELETE, named(name).octet(0));
        reply.map(drop)
    }

    fn get(&mut self, queue: &str) -> io::Result<Option<(u64, Message)>> {
        let reply = self.call(wire::BASIC_GET, named(queue).octet(0))?;
        let Some((wire::BASIC_GET_OK, mut fields)) = reply.as_ref().and_then(Frame::as_method)
        else {
            return Ok(None);
        };
        let (tag, _redelivered) = (fields.long_long()?, fields.octet()?);
        let mut content = Content::start(&mut fields)?;
        while !content.add(&Frame::read(&mut self.0)?)? {}
        Ok(Some((tag, content.message)))
    }

    fn open_channel(&mut self) -> io::Result<()> {
        self.call(wire::CHANNEL_OPEN, Encoder::default().name(""))?;
        self.call(wire::CONFIRM_SELECT, Encoder::default().octet(0))?;
        Ok(())
    }

    fn call(&mut self, method: Method, arguments: Encoder) -> io::Result<Option<Frame>> {
        self.call_on(CHANNEL, method, arguments)
    }

    fn call_on(
        &mut self,
        channel: u16,
        method: Method,
        arguments: Encoder,
    ) -> io::Result<Option<Frame>> {
        self.send(&[Frame::method(channel, method, arguments)])?;
        self.reply()
    }

    /// Returns `None` if the broker closed the channel, which is how it reports that something
    /// doesn't exist. The channel is then reopened.
    fn reply(&mut self) -> io::Result<Option<Frame>> {
        let frame = Frame::read(&mut self.0)?;
        match frame.as_method() {
            Some((wire::CHANNEL_CLOSE, _)) => {
                let close_ok = Frame::method(CHANNEL, wire::CHANNEL_CLOSE_OK, Encoder::default());
                self.send(&[close_ok])?;
                self.open_channel().map(|()| None)
            }
            Some((wire::CONNECTION_CLOSE, mut fields)) => {
                let (_code, reason) = (fields.short()?, fields.name()?);
                Err(io::Error::other(reason))
            }
            _ => Ok(Some(frame)),
        }
    }

    fn send(&mut self, frames: &[Frame]) -> io::Result<()> {
        let bytes: Vec<u8> = frames.iter().flat_map(Frame::bytes).collect();
        self.0.get_mut().write_all(&bytes)
    }
}

/// Starts the arguments of a method on a queue or an exchange.
fn named(name: &str) -> Encoder {
    Encoder::default().short(0).name(name)
}

fn is_method(frame: &Frame, expected: Method) -> bool {
    frame.as_method().is_some_and(|it| it.0 == expected)
}
