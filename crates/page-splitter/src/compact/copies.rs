//! Replaces the word-by-word copy of a small value by a call.
//!
//! rustc writes such a copy wherever a `String` or the like is moved, and each word has two offsets of its own. The called
//! function copies the same words in the same order, so the result is the same even where the two places overlap.

use std::collections::BTreeMap;
use std::ops::Range;

use wasm_encoder::{Function, InstructionSink, MemArg};
use wasmparser::Operator;

use super::operators;
use crate::Result;

/// The type of the added functions: `(to: i32, from: i32)`, without a result.
pub(super) const SIGNATURE: &[u8] = &[0x60, 2, 0x7F, 0x7F, 0];
/// A less frequent shape would save fewer bytes than its function costs.
pub(super) const FEWEST_USES: usize = 8;

/// The offset and the width of each word of a value, in the order in which they are copied.
type Shape = Vec<(u64, Width)>;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Width {
    I32,
    I64,
}

/// The address in a local, plus an offset.
#[derive(Clone, Copy)]
struct Place {
    local: u32,
    offset: u64,
}

/// The four instructions that copy one word.
struct WordCopy {
    code: Range<usize>,
    to: Place,
    from: Place,
    width: Width,
}

/// The instructions that copy several neighbouring words.
struct ValueCopy {
    code: Range<usize>,
    to: Place,
    from: Place,
    shape: Shape,
}

/// Rewrites the bodies and appends the functions that they now call. Returns their number.
pub(super) fn share(bodies: &mut Vec<Vec<u8>>, imported: usize) -> Result<usize> {
    let copies = bodies.iter().map(|body| find_copies(body)).collect::<Result<Vec<_>>>()?;
    let shapes = common_shapes(copies.iter().flatten());
    let first_added = imported + bodies.len();
    for (body, copies) in bodies.iter_mut().zip(&copies) {
        // Work backwards, so that the earlier positions stay valid.
        for copy in copies.iter().rev() {
            if let Ok(at) = shapes.binary_search(&&copy.shape) {
                body.splice(copy.code.clone(), copy.as_call(u32::try_from(first_added + at)?)?);
            }
        }
    }
    bodies.extend(shapes.iter().map(|shape| function_for(shape)));
    Ok(shapes.len())
}

fn find_copies(body: &[u8]) -> Result<Vec<ValueCopy>> {
    let words: Vec<_> = operators(body)?.windows(5).filter_map(WordCopy::read).collect();
    Ok(words.chunk_by(WordCopy::is_continued_by).filter_map(ValueCopy::of).collect())
}

/// Sorted.
fn common_shapes<'a>(copies: impl Iterator<Item = &'a ValueCopy>) -> Vec<&'a Shape> {
    let mut uses = BTreeMap::new();
    copies.for_each(|copy| *uses.entry(&copy.shape).or_insert(0) += 1);
    uses.retain(|_, count| *count >= FEWEST_USES);
    uses.into_keys().collect()
}

fn function_for(shape: &Shape) -> Vec<u8> {
    let mut function = Function::new([]);
    let mut code = function.instructions();
    for &(offset, width) in shape {
        let word = MemArg { offset, align: 0, memory_index: 0 };
        code.local_get(0).local_get(1);
        match width {
            Width::I32 => code.i32_load(word).i32_store(word),
            Width::I64 => code.i64_load(word).i64_store(word),
        };
    }
    code.end();
    function.into_raw_body()
}

impl WordCopy {
    /// The fifth instruction only marks the end.
    fn read(code: &[(Operator<'_>, usize)]) -> Option<Self> {
        use Operator::{I32Load, I32Store, I64Load, I64Store, LocalGet};
        let [(LocalGet { local_index: to }, start), (LocalGet { local_index: from }, _), load, store, next] =
            code
        else {
            return None;
        };
        let (width, load, store) = match (&load.0, &store.0) {
            (I32Load { memarg: load }, I32Store { memarg: store }) => (Width::I32, load, store),
            (I64Load { memarg: load }, I64Store { memarg: store }) => (Width::I64, load, store),
            _ => return None,
        };
        let (to, from) =
            (Place { local: *to, offset: store.offset }, Place { local: *from, offset: load.offset });
        Some(Self { code: *start..next.1, to, from, width })
    }

    fn is_continued_by(&self, next: &Self) -> bool {
        self.code.end == next.code.start
            && (self.to.local, self.from.local) == (next.to.local, next.from.local)
            && self.to.offset + next.from.offset == self.from.offset + next.to.offset
            && self.to.offset.abs_diff(next.to.offset) <= 8
    }
}

impl ValueCopy {
    fn of(words: &[WordCopy]) -> Option<Self> {
        let [first, .., last] = words else { return None };
        let &WordCopy { to, from, .. } = words.iter().min_by_key(|word| word.to.offset)?;
        let shape = words.iter().map(|word| (word.to.offset - to.offset, word.width)).collect();
        Some(Self { code: first.code.start..last.code.end, to, from, shape })
    }

    fn as_call(&self, function: u32) -> Result<Vec<u8>> {
        let mut bytes = Vec::new();
        let mut code = InstructionSink::new(&mut bytes);
        for Place { local, offset } in [self.to, self.from] {
            code.local_get(local);
            if offset > 0 {
                code.i32_const(offset.try_into()?).i32_add();
            }
        }
        code.call(function);
        Ok(bytes)
    }
}
