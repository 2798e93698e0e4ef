//! Reads a trace of the spec in `itf-readers.test.ts`, and prints the senders of the messages in its last state.
use serde::Deserialize;

/// Unlike a struct, an untagged enum is read from a record and from a `#map`.
#[derive(Deserialize)]
#[serde(untagged)]
enum Message {
    Sent { from: String },
}

#[derive(Deserialize)]
struct State {
    sent: Vec<Message>,
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let trace = itf::trace_from_str::<State>(&std::io::read_to_string(std::io::stdin())?)?;
    for Message::Sent { from } in &trace.states.last().ok_or("no state")?.value.sent {
        println!("{from}");
    }
    Ok(())
}
