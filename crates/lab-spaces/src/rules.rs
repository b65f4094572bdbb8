//! What differs between versions of Windows.

use lab_units::{Bytes, WindowsVersion};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rules {
    /// `None` until a cluster has enabled it.
    pub version: Option<WindowsVersion>,
    pub exists: bool,
    /// Raw capacity (facts: s2d D3).
    pub node_limit: Bytes,
    pub pool_limit: Bytes,
    /// Enabling makes the volume ClusterPerformanceHistory (facts: s2d V1).
    pub history: bool,
    /// A volume's folder has its name (facts: s2d V2).
    pub named_folders: bool,
    /// Enabling it sets CsvBalancer to 0 (facts: storage §6).
    pub stops_csv_balancer: bool,
    /// A volume can be kept on some nodes (facts: s2d V11).
    pub delimited: bool,
    /// Templates are named after their media (facts: s2d V12).
    pub media_templates: bool,
    /// Facts: s2d R6.
    pub nested: bool,
    pub nested_templates: bool,
    /// A resync copies less than whole slabs (facts: s2d J4).
    pub fine_tracking: bool,
    /// Facts: s2d J7.
    pub repair_speed: bool,
    /// A drain puts the node's drives into maintenance mode (facts: s2d M2).
    pub drain_stops_drives: bool,
    /// Facts: s2d V9.
    pub thin: bool,
    /// Facts: s2d R8.
    pub campus: bool,
}

impl Rules {
    pub fn of(version: WindowsVersion) -> Rules {
        use WindowsVersion::{Ws2016, Ws2019, Ws2022, Ws2025};
        let (node, pool) = if version >= Ws2019 { (400, 4096) } else { (100, 1024) };
        Rules {
            version: Some(version),
            exists: version >= Ws2016,
            node_limit: Bytes::gib(node * 1024),
            pool_limit: Bytes::gib(pool * 1024),
            history: version >= Ws2019,
            named_folders: version >= Ws2019,
            stops_csv_balancer: version >= Ws2019,
            delimited: version >= Ws2019,
            media_templates: version >= Ws2019,
            nested: version >= Ws2019,
            nested_templates: version >= Ws2022,
            fine_tracking: version >= Ws2022,
            repair_speed: version >= Ws2022,
            drain_stops_drives: version >= Ws2022,
            thin: version >= Ws2025,
            campus: version >= Ws2025,
        }
    }
}
