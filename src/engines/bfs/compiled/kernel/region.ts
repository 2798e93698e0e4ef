/** A growing run of bytes. Growth moves it, so its contents refer to each other by offsets. */
export class Region {
  start: usize = 0;
  used: usize = 0;
  capacity: usize = 0;

  /** Makes room for so many further bytes. */
  reserve(bytes: usize): void {
    if (this.used + bytes > this.capacity) this.grow(2 * (this.used + bytes));
  }

  /** Empties the region, and returns the address of so many zero bytes. */
  zeros(bytes: usize): usize {
    this.used = 0;
    this.reserve(bytes);
    memory.fill(this.start, 0, bytes);
    return this.start;
  }

  grow(capacity: usize): void {
    const start = heap.alloc(capacity);
    memory.copy(start, this.start, this.used);
    this.start = start;
    this.capacity = capacity;
  }
}
