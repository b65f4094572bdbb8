//! Replication on its own, under random orders and failures, against a naive list of single writes.

mod hyper_v;
mod naive;
mod storage;
