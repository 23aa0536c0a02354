/**
 * n1 read the supplier's typo and paused, and n2 took over the price job. The
 * database checks fencing tokens, and yet 400 people have ordered the lamp for
 * €10. Fix the database, so that no pause or crash lets that happen again.
 *
 * ```text
 * n2: read(2)       → 100, which is correct, so n2 writes nothing
 * n1: write(1, 10)  → 'rejected'
 * ```
 *
 * - Serve the latest leader. It can send any number of requests with its token.
 * - Reject a former leader once a later one has read or written. That goes for
 *   reads and writes, and a rejected request changes nothing.
 * - Keep rejecting it after a crash. The database can crash after any call to
 *   the disk. A leader has written as soon as its price is on the disk, even if
 *   it never gets a response.
 */
// Lesson: docs/06-beyond-the-log/03-fencing-tokens/index.mdx

/** Only this survives a crash. Each call is atomic and durable. */
export interface Disk {
  loadPrice(): number;
  savePrice(euros: number): void;
  loadToken(): number; // 0 until you save one
  saveToken(token: number): void;
}

/** Handles one request at a time. A restart creates a new instance. */
export class PriceDatabase {
  private disk: Disk;
  private highestToken = 0;

  constructor(disk: Disk) {
    this.disk = disk;
  }

  read(token: number): number | 'rejected' {
    return this.disk.loadPrice();
  }

  write(token: number, euros: number): 'written' | 'rejected' {
    if (token < this.highestToken) return 'rejected';
    this.disk.savePrice(euros);
    this.highestToken = token;
    return 'written';
  }
}
