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
  // BEGIN SOLUTION: add the fields that you need
  // GIVEN
  // The highest token is only on the disk, so a restart can't lose it.
  // END SOLUTION

  constructor(disk: Disk) {
    this.disk = disk;
  }

  read(token: number): number | 'rejected' {
    // BEGIN SOLUTION: return the price, unless the token is stale
    if (token < this.disk.loadToken()) return 'rejected';
    // The new leader relies on what it reads, even if it never writes.
    this.disk.saveToken(token);
    return this.disk.loadPrice();
    // END SOLUTION
  }

  write(token: number, euros: number): 'written' | 'rejected' {
    // BEGIN SOLUTION: save the price, unless the token is stale
    if (token < this.disk.loadToken()) return 'rejected';
    // The token first: a crash in between must not leave the price unprotected.
    this.disk.saveToken(token);
    this.disk.savePrice(euros);
    return 'written';
    // END SOLUTION
  }
}
