use std::collections::HashMap;

/// A chunk of a body.
#[derive(Clone, Debug)]
pub struct Frame {
    pub stream: u32,
    pub data: Vec<u8>,
    pub end: bool,
}

/// Demultiplexes the frames, and returns the completed bodies in order of completion.
pub fn collect(frames: &[Frame]) -> Vec<(u32, Vec<u8>)> {
    let mut open: HashMap<u32, Vec<u8>> = HashMap::new();
    let mut done = Vec::new();
    for frame in frames {
        let mut body = open.remove(&frame.stream).unwrap_or_default();
        body.extend(&frame.data);
        if frame.end {
            done.push((frame.stream, body));
        } else {
            open.insert(frame.stream, body);
        }
    }
    done
}

#[cfg(test)]
mod tests;
