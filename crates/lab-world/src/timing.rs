//! Durations and rates. Each gives its source or says that it is assumed. The model card lists them.
//! Those that a user can change are in [`rates`](crate::rates).

use lab_kernel::SimDuration;
use lab_units::BitsPerSec;

/// A host from the end of its services to power-off. Assumed.
pub(crate) const HOST_SHUTDOWN: SimDuration = SimDuration::from_secs(10);
/// How often a host that shuts down checks whether its VMs are saved. Assumed.
pub(crate) const SAVE_POLL: SimDuration = SimDuration::from_secs(1);
/// The service manager starts an unexpectedly ended cluster service again after this. Assumed.
pub(crate) const SERVICE_RESTART: SimDuration = SimDuration::from_secs(60);
/// The delay with which a slow cluster service processes an input. Assumed.
pub(crate) const SLOW_REACTION: SimDuration = SimDuration::from_secs(2);
/// A SCSI command or a look into a witness share. Assumed.
pub(crate) const STORAGE_ANSWER: SimDuration = SimDuration::from_millis(1);
/// A VM's configuration is read and its worker process started. Assumed.
pub const VM_START: SimDuration = SimDuration::from_secs(2);
/// A VM is turned off. Assumed.
pub(crate) const VM_TURN_OFF: SimDuration = SimDuration::from_millis(200);
/// A guest shuts down when asked. Assumed.
pub const GUEST_SHUTDOWN: SimDuration = SimDuration::from_secs(15);
/// The destination checks whether it can take a VM. Assumed.
pub(crate) const PRECHECK: SimDuration = SimDuration::from_millis(100);
/// The destination makes a skeleton and reserves memory, one VM after the other. Assumed: over 10 GbE each
/// extra VM adds 0.8 to 0.9 s to a bulk move, independent of the link (facts: migration §8, 5, 13 and 21 s
/// for 1, 10, 20).
pub const RESERVE: SimDuration = SimDuration::from_millis(800);
/// No node is added for this long after one was evicted: AddEvictDelay (facts: membership §6).
pub const ADD_EVICT_DELAY: SimDuration = SimDuration::from_secs(60);
/// A system is installed from its medium. Assumed.
pub(crate) const GUEST_INSTALL: SimDuration = SimDuration::from_secs(15 * 60);
/// How long writes are mirrored before a VM switches to the copied files. Assumed.
pub const MIRROR: SimDuration = SimDuration::from_secs(2);
/// Storage that does not answer for this long is given up. Assumed: the disk time-out Windows sets.
pub const DISK_TIMEOUT: SimDuration = SimDuration::from_secs(60);
/// How long the iSCSI initiator holds requests without MPIO: MaxRequestHoldTime (facts: storage §1).
pub(crate) const REQUEST_HOLD: SimDuration = SimDuration::from_secs(60);
/// The same for each path with MPIO: LinkDownTime (facts: storage §1).
pub(crate) const LINK_DOWN: SimDuration = SimDuration::from_secs(15);
/// How often a held request is tried again. Assumed.
pub(crate) const REQUEST_RETRY: SimDuration = SimDuration::from_secs(1);
/// A node's CSV access mode is logged this long after a change. Assumed.
pub(crate) const CSV_SETTLE: SimDuration = SimDuration::from_millis(20);
/// A stream of a Hyper-V migration begins with this share of its full rate (facts: migration §8).
pub(crate) const FIRST_SHARE_OF_STREAM: (u64, u64) = (338, 800);
/// It reaches its full rate this long after the first page.
pub(crate) const STREAM_RAMP: SimDuration = SimDuration::from_secs(2);
/// The throughput of one LUN: its commands wait in one queue (S3-07). Assumed.
pub(crate) const LUN_RATE: BitsPerSec = BitsPerSec::mega(1_600);
/// The throughput of an array's disks. Assumed.
pub(crate) const ARRAY_RATE: BitsPerSec = BitsPerSec::mega(8_000);
/// The throughput of two ordinary striped disks without a cache (S2-05, S2-27). Assumed.
pub(crate) const HOME_MADE_RATE: BitsPerSec = BitsPerSec::mega(400);
/// The throughput of file system redirection; block redirection is faster (facts: storage §6). Assumed.
pub(crate) const FILE_REDIRECTION: BitsPerSec = BitsPerSec::mega(200);
/// A connection that carries nothing for this long breaks (facts: migration §1, dn440540).
pub(crate) const TCP_TIMEOUT: SimDuration = SimDuration::from_secs(20);
/// A live migration waits this long on a network that does not answer (facts: migration §3).
pub(crate) const MIGRATION_CONNECT: SimDuration = SimDuration::from_secs(30);
/// The payload share of a link: 1,460 of 1,538 bytes of an Ethernet frame (1,500 bytes MTU; 40 bytes of IP
/// and TCP; 38 bytes of preamble, header, check sequence and gap). Lies within the 111–122 MiB/s measured on
/// 1 Gbit/s (facts: migration §4, PVE).
pub const LINK_PAYLOAD: (u64, u64) = (1_460, 1_538);

/// A service stops. Assumed.
pub(crate) const SERVICE_STOP: SimDuration = SimDuration::from_secs(1);
/// Load balancing spreads the clients of a silent member over the others “within 10 s” (facts: guest-clusters §7).
pub(crate) const CONVERGENCE: SimDuration = SimDuration::from_secs(10);

/// The longest start that a VM can be given.
pub(crate) const LONGEST_START: SimDuration = SimDuration::from_secs(86_400);

/// Time between two checks of protected networks; assumed to be that of IsAlive.
pub(crate) const NETWORK_CHECK: SimDuration = SimDuration::from_secs(60);

/// Virtual disks grow in steps of this length.
pub(crate) const GROWTH: SimDuration = SimDuration::from_secs(10);

/// Time between two checks of free space, up to 2012 R2 (facts: space §1).
pub(crate) const SPACE_CHECK: SimDuration = SimDuration::from_secs(60);

/// The storage tests of one disk; assumed.
pub const DISK_TEST: SimDuration = SimDuration::from_secs(90);

/// How often an updating run polls its node; assumed.
pub(crate) const UPDATE_POLL: SimDuration = SimDuration::from_secs(5);

/// The start or stop of the self-updating role; assumed.
pub(crate) const UPDATE_COORDINATOR: SimDuration = SimDuration::from_secs(1);

/// How long an updating run waits for a node to come back: the default of RebootTimeoutMinutes.
pub const UPDATE_RESTART: SimDuration = SimDuration::from_secs(900);

/// How long it waits for anything else; assumed.
pub(crate) const UPDATE_STAGE: SimDuration = SimDuration::from_secs(86_400);
