// Runs a turn with a client that progenitor has generated, and prints the agent's answer.
use std::{env, time::Duration};
use types::{DurableEvent, NewSession, NewTurn};

progenitor::generate_api!(spec = "openapi.json", interface = Builder);

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let client = Client::new(&env::args().nth(1).ok_or("The address of the gateway is missing.")?)?;
    let new_session = NewSession::builder().agent_type(Some("echo".parse()?));
    let session = client.sessions_create().body(new_session).send().await?;
    let id = &session.id;
    client.sessions_run_turn().session_id(id.clone()).body(NewTurn::builder().text("Hello")).send().await?;

    let mut last_seq = 0;
    loop {
        let page = client.sessions_events().session_id(id.clone()).after_seq(last_seq).send().await?;
        for event in &page.items {
            match event {
                DurableEvent::TextDelta(delta) => print!("{}", delta.text),
                DurableEvent::TurnComplete(_) => return Ok(()),
                _ => {}
            }
        }
        // Events are numbered without gaps.
        last_seq += page.items.len() as i64;
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
