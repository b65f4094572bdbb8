//! Other outcomes of the open lab, which are played as branches.

pub(crate) mod branches;
pub(crate) mod failure_table;
pub(crate) mod quorum_matrix;
