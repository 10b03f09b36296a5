/** IP addresses as numbers. Those of IPv6 lie above all of IPv4, so that the two families never overlap. */

export type Bounds = [first: bigint, last: bigint];

const IPV6 = 1n << 128n;

export function isIpv6(address: bigint): boolean {
  return address >= IPV6;
}

export function compare(a: bigint, b: bigint): number {
  return Number(a - b);
}

export function boundsOf(cidr: string): Bounds {
  const [address, length] = cidr.split('/');
  const first = numberOf(address);
  return [first, first + (1n << BigInt((isIpv6(first) ? 128 : 32) - Number(length))) - 1n];
}

export function numberOf(address: string): bigint {
  if (!address.includes(':')) return address.split('.').reduce((number, part) => number * 256n + BigInt(part), 0n);
  const groupsOf = (part: string) => (part.includes('.') ? [numberOf(part) >> 16n, numberOf(part) & 0xffffn] : [BigInt(`0x${part}`)]);
  const [head, tail = []] = address.split('::').map(half => half.split(':').filter(Boolean).flatMap(groupsOf));
  const groups = [...head, ...Array<bigint>(8 - head.length - tail.length).fill(0n), ...tail];
  return IPV6 + groups.reduce((number, group) => (number << 16n) + group, 0n);
}

export function textOf(address: bigint): string {
  if (!isIpv6(address)) return [24n, 16n, 8n, 0n].map(shift => (address >> shift) & 255n).join('.');
  const groups = Array.from({ length: 8 }, (_, index) => ((address >> BigInt(112 - 16 * index)) & 0xffffn).toString(16));
  return new URL(`http://[${groups.join(':')}]`).hostname.slice(1, -1); // a URL shortens it as RFC 5952 does
}
