const appliesLog = false;

type Claim = { user: string; name: string };
const log: Claim[] = []; // shared by all instances

class Instance {
  owners = new Map<string, string>();
  position = 0; // of the last entry applied

  handle(claim: Claim): string {
    log.push(claim);
    if (appliesLog) this.catchUp();
    else this.apply(claim);
    const owner = this.owners.get(claim.name);
    return `${claim.name} belongs to ${owner}`;
  }

  catchUp(): void {
    for (const entry of log.slice(this.position)) {
      this.apply(entry);
      this.position++;
    }
  }

  apply({ user, name }: Claim): void {
    if (!this.owners.has(name)) this.owners.set(name, user);
  }
}

const a = new Instance();
const b = new Instance();
console.log('A:', a.handle({ user: 'Ana', name: '@sky' }));
console.log('B:', b.handle({ user: 'Ben', name: '@sky' }));
