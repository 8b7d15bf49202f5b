//! SQLite's default VFS, with a [checksum](super::pages) on each page that it writes and reads.
//!
//! SQLite's own `cksumvfs` works alike, but is not part of its library. Other programs can read such a file. A page that they write counts
//! as damaged.

#![allow(unsafe_code, reason = "SQLite takes a VFS only through its C interface")]

use std::ffi::{CStr, c_int, c_void};
use std::path::Path;
use std::ptr;
use std::sync::{Once, OnceLock};

use rusqlite::ffi::{self, sqlite3_file, sqlite3_filename, sqlite3_io_methods, sqlite3_vfs};
use rusqlite::{Connection, FileControl, MAIN_DB, OpenFlags};

use super::pages::{self, PAGE_BYTES, Page, RESERVED_BYTES};

const NAME: &CStr = c"papo-checksums";

/// The methods of one kind of file. SQLite points to the first field, so each open file leads to the others.
#[repr(C)]
struct Methods {
    checking: sqlite3_io_methods,
    plain: &'static sqlite3_io_methods,
    is_wal: bool,
}

/// Opens a database on which a damaged, missing or unreadable page is `SQLITE_CORRUPT`.
pub(crate) fn open(path: &Path, flags: OpenFlags) -> rusqlite::Result<Connection> {
    static REGISTER: Once = Once::new();
    // SAFETY: the default VFS is static, and its copy is never freed.
    REGISTER.call_once(|| unsafe {
        let plain = *ffi::sqlite3_vfs_find(ptr::null());
        let vfs =
            sqlite3_vfs { zName: NAME.as_ptr(), pNext: ptr::null_mut(), xOpen: Some(open_file), ..plain };
        ffi::sqlite3_vfs_register(Box::leak(Box::new(vfs)), 0);
    });
    let connection = Connection::open_with_flags_and_vfs(path, flags, NAME)?;
    // This takes effect only if the database is new.
    connection.file_control(Some(MAIN_DB), FileControl::ReserveBytes(&mut (RESERVED_BYTES as c_int)))?;
    Ok(connection)
}

unsafe extern "C" fn open_file(
    _: *mut sqlite3_vfs,
    name: sqlite3_filename,
    file: *mut sqlite3_file,
    flags: c_int,
    out_flags: *mut c_int,
) -> c_int {
    static METHODS: [OnceLock<Methods>; 2] = [const { OnceLock::new() }; 2];
    // SAFETY: `file` has the size that the default VFS asks for. Once that has opened it, it points to static methods.
    unsafe {
        let vfs = ffi::sqlite3_vfs_find(ptr::null());
        let code = (*vfs).xOpen.map_or(ffi::SQLITE_CANTOPEN, |open| open(vfs, name, file, flags, out_flags));
        if code != ffi::SQLITE_OK || flags & (ffi::SQLITE_OPEN_MAIN_DB | ffi::SQLITE_OPEN_WAL) == 0 {
            return code;
        }
        let (plain, is_wal) = (&*(*file).pMethods, flags & ffi::SQLITE_OPEN_WAL != 0);
        let methods = METHODS[usize::from(is_wal)].get_or_init(|| {
            let checking = sqlite3_io_methods { xRead: Some(read), xWrite: Some(write), ..*plain };
            Methods { checking, plain, is_wal }
        });
        // On macOS, the methods depend on the file system.
        if !ptr::eq(methods.plain, plain) {
            return ffi::SQLITE_CANTOPEN;
        }
        (*file).pMethods = ptr::from_ref(methods).cast();
    }
    ffi::SQLITE_OK
}

unsafe extern "C" fn read(file: *mut sqlite3_file, buffer: *mut c_void, length: c_int, offset: i64) -> c_int {
    // SAFETY: only `open_file` gives a file this method, and SQLite's buffer has `length` bytes, which a successful read fills.
    unsafe {
        let methods = &*(*file).pMethods.cast::<Methods>();
        let Some(plain) = methods.plain.xRead else { return ffi::SQLITE_IOERR_READ };
        let code = plain(file, buffer, length, offset);
        // Besides pages, SQLite reads headers, and the frames that it checks itself. No row is long enough for an overflow page.
        if length as usize != PAGE_BYTES {
            return code;
        }
        let read_more = |bytes: &mut [u8], offset| {
            plain(file, bytes.as_mut_ptr().cast(), bytes.len() as c_int, offset) == ffi::SQLITE_OK
        };
        let is_sound = code == ffi::SQLITE_OK
            && if methods.is_wal {
                pages::is_sound_frame(&*buffer.cast::<Page>(), offset, read_more)
            } else {
                pages::is_sealed(&*buffer.cast::<Page>(), offset)
            };
        if is_sound { ffi::SQLITE_OK } else { ffi::SQLITE_CORRUPT }
    }
}

unsafe extern "C" fn write(
    file: *mut sqlite3_file,
    buffer: *const c_void,
    length: c_int,
    offset: i64,
) -> c_int {
    // SAFETY: only `open_file` gives a file this method, and SQLite's buffer has `length` bytes.
    unsafe {
        let methods = &*(*file).pMethods.cast::<Methods>();
        let Some(plain) = methods.plain.xWrite else { return ffi::SQLITE_IOERR_WRITE };
        if methods.is_wal || length as usize != PAGE_BYTES {
            return plain(file, buffer, length, offset);
        }
        let page = pages::seal(*buffer.cast::<Page>(), offset);
        plain(file, page.as_ptr().cast(), length, offset)
    }
}
