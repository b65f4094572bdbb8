mod bench;
mod builds;
mod mistakes;
mod random;
mod sites;
