//! Gives every function's stack frame the same local.
//!
//! About every fifth instruction names the local that points to the frame. Its number depends on the count of
//! parameters, so equal code has unequal bytes. Here it trades places with the first parameter, which wasm-opt cannot do.

use wasmparser::{FunctionBody, Operator};

use crate::Result;

const LOCAL_GET: u8 = 0x20;
const LOCAL_SET: u8 = 0x21;

/// The same function, in which local 0 points to the frame. Its first parameter must have the type of a pointer.
pub(super) fn put_first(body: &FunctionBody<'_>) -> Result<Vec<u8>> {
    let mut bytes = body.as_bytes().to_vec();
    let Some(frame) = frame_local(body)? else { return Ok(bytes) };
    let (start, operators) = (body.range().start, body.get_operators_reader()?);
    let first_operator = operators.original_position() - start;
    for operator in operators.into_iter_with_offsets() {
        let (operator, at) = operator?;
        if let Operator::LocalGet { .. } | Operator::LocalSet { .. } | Operator::LocalTee { .. } = operator {
            let local = &mut bytes[at - start + 1];
            if *local == 0 || *local == frame {
                *local = frame - *local;
            }
        }
    }
    // The function begins by setting the frame's local, so until then it is free to take the first parameter.
    bytes.splice(first_operator..first_operator, [LOCAL_GET, 0, LOCAL_SET, frame]);
    Ok(bytes)
}

/// The local that a function begins by pointing to its frame, if it is not the first and its number is one byte.
fn frame_local(body: &FunctionBody<'_>) -> Result<Option<u8>> {
    use Operator::{GlobalGet, I32Const, I32Sub, LocalTee};
    let opening = body.get_operators_reader()?.into_iter().take(4).collect::<Result<Vec<_>, _>>()?;
    Ok(match opening[..] {
        [GlobalGet { .. }, I32Const { .. }, I32Sub, LocalTee { local_index: frame @ 1..128 }] => {
            u8::try_from(frame).ok()
        }
        _ => None,
    })
}
