/// The fee for a transfer to another account. All amounts are in cents.
pub const FEE: i64 = 10;
const MAX_ATTEMPTS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Open,
    Deposit(i64),
    Withdraw(i64),
    TransferIn(i64),
    TransferOut(i64),
    Freeze,
    Close,
}

/// `Deposited` and `Received` add to the balance. All other amounts are subtracted from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    Opened,
    Deposited(i64),
    Withdrew(i64),
    Received(i64),
    Sent(i64),
    FeeCharged(i64),
    Froze,
    Closed,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    #[default]
    New,
    Active,
    Frozen,
    Closed,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Account {
    pub status: Status,
    pub balance: i64,
}

/// The last two variants come from the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    WrongStatus,
    BadAmount,
    NotEnough,
    TooMuch,
    NotZero,
    Conflict,
    Unavailable,
}

/// The stored events of one account.
pub trait Stream {
    /// Returns all events, each with the ID of the command that produced it.
    fn load(&mut self) -> Result<Vec<(u64, Event)>, Error>;
    /// Appends the events atomically. Returns `Conflict` unless the stream has exactly `expected`
    /// events.
    fn append(&mut self, expected: usize, id: u64, events: &[Event]) -> Result<(), Error>;
}

impl Account {
    /// Events are facts that were valid when they were stored, so this never rejects one.
    pub fn apply(&mut self, event: &Event) {
        match *event {
            Event::Opened => self.status = Status::Active,
            Event::Froze => self.status = Status::Frozen,
            Event::Closed => self.status = Status::Closed,
            Event::Deposited(cents) | Event::Received(cents) => self.balance += cents,
            Event::Withdrew(cents) | Event::Sent(cents) | Event::FeeCharged(cents) => {
                self.balance -= cents
            }
        }
    }
}

/// Validates a command against the current state, and returns the events that it produces.
pub fn decide(account: &Account, command: &Command) -> Result<Vec<Event>, Error> {
    use Command::*;

    let Account { status, balance } = *account;
    let allowed = match command {
        Open => status == Status::New,
        Deposit(_) | TransferIn(_) => matches!(status, Status::Active | Status::Frozen),
        _ => status == Status::Active,
    };
    if !allowed {
        return Err(Error::WrongStatus);
    }

    match *command {
        Deposit(cents) | Withdraw(cents) | TransferIn(cents) | TransferOut(cents) if cents <= 0 => {
            Err(Error::BadAmount)
        }
        Deposit(cents) | TransferIn(cents) if balance.checked_add(cents).is_none() => {
            Err(Error::TooMuch)
        }
        Withdraw(cents) if cents > balance => Err(Error::NotEnough),
        // Subtract the fee from the balance, because `cents + FEE` could overflow.
        TransferOut(cents) if cents > balance.saturating_sub(FEE) => Err(Error::NotEnough),
        Close if balance != 0 => Err(Error::NotZero),

        // The command is valid.
        Open => Ok(vec![Event::Opened]),
        Deposit(cents) => Ok(vec![Event::Deposited(cents)]),
        Withdraw(cents) => Ok(vec![Event::Withdrew(cents)]),
        TransferIn(cents) => Ok(vec![Event::Received(cents)]),
        TransferOut(cents) => Ok(vec![Event::Sent(cents), Event::FeeCharged(FEE)]),
        Freeze => Ok(vec![Event::Froze]),
        Close => Ok(vec![Event::Closed]),
    }
}

pub fn handle(stream: &mut dyn Stream, id: u64, command: &Command) -> Result<Account, Error> {
    for _ in 0..MAX_ATTEMPTS {
        let history = stream.load()?;
        let mut account = Account::default();
        for (_, event) in &history {
            account.apply(event);
        }

        // Check on every attempt, because the writer that won a race may have been handling this
        // same command.
        if history.iter().any(|(command_id, _)| *command_id == id) {
            return Ok(account);
        }

        // Optimistic concurrency control: the append fails if the stream has grown since the load.
        // The decision may then be out of date, so start over.
        let events = decide(&account, command)?;
        match stream.append(history.len(), id, &events) {
            Ok(()) => {}
            Err(Error::Conflict) => continue,
            Err(error) => return Err(error),
        }

        for event in &events {
            account.apply(event);
        }
        return Ok(account);
    }
    Err(Error::Conflict)
}

#[cfg(test)]
mod tests;
