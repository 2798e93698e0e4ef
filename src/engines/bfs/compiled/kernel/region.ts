/** Returns the address of so many bytes, which are never freed. It traps where `heap.alloc` would wrap around at 4 GiB. */
export function allocate(bytes: u64): usize {
  const end = heap.alloc(0);
  if (bytes >= u64(1) << 30 || u64(end) + bytes >= 0xffff0000) unreachable();
  return heap.alloc(usize(bytes));
}

/** The bytes that each region for steps may hold in this batch, and whether one has needed more. */
let maxStepBytes: u32 = 0;
let hasOverflowed: bool = false;

export function limitSteps(bytes: u32): void {
  maxStepBytes = bytes;
  hasOverflowed = false;
}

/** Whether the last trap means that the batch has too many steps. That depends only on the batch and the circuit. */
export function isTooWide(): bool {
  return hasOverflowed;
}

/** A growing run of bytes. Growth moves it, so its contents refer to each other by offsets. */
export class Region {
  start: usize = 0;
  used: usize = 0;
  capacity: usize = 0;

  /** Makes room for so many further bytes. */
  reserve(bytes: u64): void {
    if (bytes + this.used > this.capacity) this.grow(2 * (bytes + this.used));
  }

  /** Like `reserve`, for data that grows with the number of steps. It traps beyond the limit of the batch. */
  reserveForSteps(bytes: u64): void {
    if (bytes + this.used > maxStepBytes) {
      hasOverflowed = true;
      unreachable();
    }
    this.reserve(bytes);
  }

  /** Empties the region, and returns the address of so many zero bytes. */
  zeros(bytes: usize): usize {
    this.used = 0;
    this.reserve(bytes);
    memory.fill(this.start, 0, bytes);
    return this.start;
  }

  grow(capacity: u64): void {
    const start = allocate(capacity);
    memory.copy(start, this.start, this.used);
    this.start = start;
    this.capacity = usize(capacity);
  }
}
