//! Adds clients. They are the drill's own, because more pods of `cliente_automatico` would talk in public channels and leave their
//! accounts behind.

use papo_verify::LoadSettings;

use super::{Fault, Promise};
use crate::drill::{Drill, NOBODY, SOON};
use crate::stop::Stop;

/// How many of their messages prove that the new bots are served.
const MESSAGES: u64 = 20;

pub(super) const FAULT: Fault = Fault {
    name: "scale-bots",
    about: "adds three bots, then removes them again",
    needs: "",
    promise: Promise::EveryRequest,
    cause: |drill| Box::pin(cause(drill)),
};

async fn cause(drill: &mut Drill<'_>) -> Result<(), Stop> {
    drill.begin("add three bots to the load", NOBODY).await?;
    drill.act("create three more bots");
    let three = LoadSettings { clients: 3, plain: 0, files: 0.0, rate: 15.0, ..drill.options.load() };
    let three = drill.create_bots(&three).await?;
    let load = drill.start_load(&three)?;
    tokio::task::block_in_place(|| load.wait_for_more(MESSAGES, SOON))
        .map_err(|error| Stop::Unknown(format!("the new bots are not served: {error}")))?;
    drill.seen("the messages of three more bots are acknowledged");
    drill.hold().await;
    let record = tokio::task::block_in_place(|| load.finish(SOON));
    for failed in record.map_err(|error| Stop::Unknown(error.to_string()))?.failures {
        drill.broken("P7", format!("request {} of a new bot failed: {}", failed.request_id, failed.reason));
    }
    Ok(())
}
