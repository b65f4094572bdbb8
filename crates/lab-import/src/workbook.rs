//! The Excel workbook that RVTools exports. Each useful sheet becomes a file named `export.xlsx/vInfo`, and is read as
//! the CSV file of that tab would be. A line of such a file is the row with the same number.

use std::io::{self, Cursor, Read};
use std::ops::Range;

use calamine::{Data, DataRef, Reader, Xlsx};
use lab_text::csv::quote_if_needed;
use zip::ZipArchive;

use crate::FileReport;
use crate::file::{BUFFER_BYTES_MAX, ClosedFile};
use crate::inventory::{CELLS_MAX, COLUMNS_MAX, Reading};

/// The VMs, the hosts, and the network adapters of the hosts. Only the first is required.
const SHEETS: [&str; 3] = ["vInfo", "vHost", "vNIC"];
/// The workbook is unpacked in one step, which must not freeze a browser tab for long.
const UNPACKED_BYTES_MAX: u64 = 256 << 20;
/// The dates of Excel, as days from 1900 to the end of 9999.
const DAYS: Range<f64> = 0.0..2_958_466.0;

const DAMAGED: &str = "The Excel workbook is damaged or incomplete; copy or export it again.";
const NOT_RVTOOLS: &str = "This is not an Excel workbook of RVTools with VMs on the sheet vInfo; export all tabs from RVTools, or save your table as CSV.";
const TOO_LARGE: &str = "The Excel workbook is larger than 64 MB, or than 256 MB when unpacked; save only the sheets vInfo and vHost.";
const SHEET_TOO_LARGE: &str = "A sheet of the Excel workbook holds more than a million cells or 64 MB of text; delete the rows of other clusters.";

pub(crate) struct Workbook {
    index: usize,
    name: String,
    /// `None` once the file has passed the size limit.
    bytes: Option<Vec<u8>>,
}

impl Workbook {
    pub(crate) fn new(index: usize, name: &str) -> Self {
        Self { index, name: name.to_owned(), bytes: Some(Vec::new()) }
    }

    pub(crate) fn feed(&mut self, more: &[u8]) {
        self.bytes.take_if(|bytes| bytes.len() + more.len() > BUFFER_BYTES_MAX);
        if let Some(bytes) = &mut self.bytes {
            bytes.extend_from_slice(more);
        }
    }

    /// The size that its parts declare, as far as they will be read.
    pub(crate) fn unpacked_bytes(&self) -> usize {
        let archive = self.bytes.as_deref().and_then(|bytes| ZipArchive::new(Cursor::new(bytes)).ok());
        let declared = archive.and_then(|archive| archive.decompressed_size()).unwrap_or(0);
        declared.min(UNPACKED_BYTES_MAX.into()) as usize
    }

    /// The workbook itself, then its sheets. If one sheet is unusable, none is read.
    pub(crate) fn finish(self) -> Vec<ClosedFile> {
        let (sheets, reads, problem) = match self.read_sheets() {
            Ok(sheets) => (sheets, vec![("form", "RVTools workbook".to_owned())], None),
            Err(problem) => (Vec::new(), Vec::new(), Some(problem.to_owned())),
        };
        let own = ClosedFile::empty(FileReport { name: self.name, reads, problem });
        [own].into_iter().chain(sheets).collect()
    }

    fn read_sheets(&self) -> Result<Vec<ClosedFile>, &'static str> {
        let bytes = self.bytes.as_deref().ok_or(TOO_LARGE)?;
        check_archive(bytes)?;
        let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(|_| NOT_RVTOOLS)?;
        let (titles, mut files) = (workbook.sheet_names(), Vec::new());
        for sheet in SHEETS {
            // Older versions of RVTools write tabvInfo.
            let title = titles.iter().find(|it| it.trim_start_matches("tab").eq_ignore_ascii_case(sheet));
            let text = title.map(|title| read_as_csv(&mut workbook, title)).transpose()?.unwrap_or_default();
            let name = format!("{}/{sheet}", self.name);
            let mut reading = Reading::of_sheet(self.index + 1 + files.len(), &name, &text);
            if !reading.rows.is_empty() {
                let report = FileReport { name, reads: std::mem::take(&mut reading.reads), problem: None };
                files.push(ClosedFile { report, reading, ..ClosedFile::default() });
            } else if sheet == SHEETS[0] {
                return Err(NOT_RVTOOLS);
            }
        }
        Ok(files)
    }
}

/// Checks the sizes and checksums of all parts. The reader of the sheets has no size limit, and stops before the end of
/// a part, where its checksum would be compared.
fn check_archive(bytes: &[u8]) -> Result<(), &'static str> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
    let mut room = UNPACKED_BYTES_MAX;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(|_| DAMAGED)?;
        let size = part.size();
        room = room.checked_sub(size).ok_or(TOO_LARGE)?;
        if io::copy(&mut part.take(size + 1), &mut io::sink()).ok() != Some(size) {
            return Err(DAMAGED);
        }
    }
    Ok(())
}

/// Streams the cells, because a sheet with two distant cells would fill the memory as a grid.
fn read_as_csv(workbook: &mut Xlsx<Cursor<&[u8]>>, title: &str) -> Result<String, &'static str> {
    let mut cells = workbook.worksheet_cells_reader(title).map_err(|_| DAMAGED)?;
    let (mut csv, mut width) = (String::new(), 0);
    let mut previous: Option<(usize, usize)> = None;
    while let Some(cell) = cells.next_cell().map_err(|_| DAMAGED)? {
        let (row, column) = (cell.get_position().0 as usize, cell.get_position().1 as usize);
        // The table reader reports that it leaves out the columns beyond its limit.
        if *cell.get_value() == DataRef::Empty || column > COLUMNS_MAX {
            continue;
        }
        if previous >= Some((row, column)) {
            return Err(DAMAGED);
        }
        width = width.max(column + 1);
        if row.saturating_mul(width) > CELLS_MAX || csv.len() > BUFFER_BYTES_MAX {
            return Err(SHEET_TOO_LARGE);
        }
        let (last_row, last_column) = previous.replace((row, column)).unwrap_or_default();
        csv.extend(std::iter::repeat_n('\n', row - last_row));
        csv.extend(std::iter::repeat_n(',', if row == last_row { column - last_column } else { column }));
        csv.push_str(&quote_if_needed(&cell_text(cell.get_value()).replace(char::is_control, " ")));
    }
    Ok(csv + "\n")
}

/// A formula gives the value that was saved with it, and is never evaluated.
fn cell_text(value: &DataRef<'_>) -> String {
    match value {
        DataRef::DateTime(time) if time.is_datetime() && DAYS.contains(&time.as_f64()) => {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
        }
        other => Data::from(other.clone()).to_string(),
    }
}
