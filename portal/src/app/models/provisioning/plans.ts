/** A site of the model `provisioning`, arranged for the people who build it. Everything is read with its defaults. */

export interface DeviceType {
  name: string;
  manufacturer: string;
  model: string;
  'part-number'?: string;
  height: number;
}

interface Host {
  name: string;
  interface?: { name: string; 'mac-address'?: string; address?: { prefix: string; ip: string }[] }[];
}

export interface Device extends Host {
  type: string;
  role: string;
  'serial-number'?: string;
  rack?: string;
  position?: number;
  face?: string;
}

export interface Cable {
  name: string;
  a: { device: string; interface: string };
  b: { device: string; interface: string };
  type?: string;
  length?: string;
  colour?: string;
  status?: string;
}

export interface Site {
  name: string;
  'display-name'?: string;
  block?: string;
  rack?: { name: string; height: number }[];
  vlan?: { name: string; id: number }[];
  prefix?: { name: string; cidr: string; vlan?: string; gateway?: string }[];
  reservation?: { name: string; prefix: string; ip: string }[];
  device?: Device[];
  'virtual-machine'?: Host[];
  cable?: Cable[];
}

export interface Rack {
  name: string;
  height: number;
  /** From the top down. */
  mounted: (Device & { position: number; height: number; model: string })[];
  /** In the rack, but in no unit. */
  loose: Device[];
}

const ORDER = new Intl.Collator('en', { numeric: true });

function sorted<T>(all: T[] | undefined, key: (one: T) => string): T[] {
  return (all ?? []).toSorted((a, b) => ORDER.compare(key(a), key(b)));
}

export function racksOf(site: Site, types: DeviceType[]): Rack[] {
  return sorted(site.rack, rack => rack.name).map(({ name, height }) => {
    const devices = sorted(site.device, device => device.name)
      .filter(device => device.rack === name)
      .map(device => {
        const type = types.find(one => one.name === device.type);
        return { ...device, position: device.position ?? 0, height: type?.height ?? 1, model: type?.model ?? device.type };
      });
    const isMounted = (device: (typeof devices)[number]) => device.position > 0 && device.height > 0;
    const mounted = devices.filter(isMounted).sort((a, b) => b.position - a.position);
    return { name, height, mounted, loose: devices.filter(device => !isMounted(device)) };
  });
}

/** By the first end, so that one device's cables stand together. */
export function cablesOf(site: Site): Cable[] {
  return sorted(site.cable, ({ a }) => `${a.device} ${a.interface}`);
}

/** Addresses from `first` to `last`. A range without a user is free. */
export interface Range {
  first: string;
  last: string;
  size: number;
  user?: string;
  mac?: string;
}

export interface Subnet {
  name: string;
  cidr: string;
  vlan?: number;
  size: number;
  free: number;
  ranges: Range[];
}

export interface AddressPlan {
  subnets: Subnet[];
  /** What no prefix has of the site's block, as the largest prefixes that fit. */
  freePrefixes: string[];
}

export function addressPlanOf(site: Site): AddressPlan {
  const prefixes = (site.prefix ?? []).toSorted((a, b) => boundsOf(a.cidr)[0] - boundsOf(b.cidr)[0]);
  const subnets = prefixes.map(({ name, cidr, vlan, gateway }) => {
    const [network, broadcast] = boundsOf(cidr);
    const ends = broadcast - network > 1 ? 1 : 0; // a /31 and a /32 have neither
    const ranges = rangesOf(network + ends, broadcast - ends, usersOf(site, name, gateway));
    const free = ranges.reduce((sum, range) => sum + (range.user ? 0 : range.size), 0);
    const id = site.vlan?.find(one => one.name === vlan)?.id;
    return { name, cidr, vlan: id, size: broadcast - network + 1 - 2 * ends, free, ranges };
  });
  const taken = prefixes.map(({ cidr }) => boundsOf(cidr));
  return { subnets, freePrefixes: site.block ? freeIn(boundsOf(site.block), taken) : [] };
}

type Users = Map<number, Pick<Range, 'user' | 'mac'>>;

function usersOf(site: Site, prefix: string, gateway?: string): Users {
  const users: Users = new Map();
  for (const { name, ip } of site.reservation?.filter(one => one.prefix === prefix) ?? []) {
    users.set(numberOf(ip), { user: `${name} (reserved)` });
  }
  for (const host of [...(site.device ?? []), ...(site['virtual-machine'] ?? [])]) {
    for (const port of host.interface ?? []) {
      const address = port.address?.find(one => one.prefix === prefix);
      if (address) users.set(numberOf(address.ip), { user: `${host.name} ${port.name}`, mac: port['mac-address'] });
    }
  }
  if (gateway) {
    const present = users.get(numberOf(gateway));
    users.set(numberOf(gateway), { ...present, user: present ? `${present.user} (gateway)` : 'gateway' });
  }
  return users;
}

function rangesOf(first: number, last: number, users: Users): Range[] {
  const range = (from: number, to: number) => ({ first: textOf(from), last: textOf(to), size: to - from + 1 });
  const ranges: Range[] = [];
  let next = first;
  for (const [address, user] of [...users].sort(([a], [b]) => a - b)) {
    if (address > next) ranges.push(range(next, address - 1));
    ranges.push({ ...range(address, address), ...user });
    next = address + 1;
  }
  return next <= last ? [...ranges, range(next, last)] : ranges;
}

function freeIn([first, last]: Bounds, taken: Bounds[]): string[] {
  const inside = taken.filter(([from, to]) => from <= last && to >= first);
  if (!inside.length) return [`${textOf(first)}/${32 - Math.log2(last - first + 1)}`];
  if (inside.some(([from, to]) => from <= first && to >= last)) return [];
  const middle = (first + last + 1) / 2;
  return [...freeIn([first, middle - 1], inside), ...freeIn([middle, last], inside)];
}

type Bounds = [first: number, last: number];

function boundsOf(cidr: string): Bounds {
  const [address, length] = cidr.split('/');
  return [numberOf(address), numberOf(address) + 2 ** (32 - Number(length)) - 1];
}

function numberOf(address: string): number {
  return address.split('.').reduce((number, part) => number * 256 + Number(part), 0);
}

function textOf(address: number): string {
  return [24, 16, 8, 0].map(shift => (address >>> shift) & 255).join('.');
}

export interface Material {
  count: number;
  item: string;
  part: string;
  /** The names of the devices or cables. */
  names: string[];
}

/** Racks by height, devices by type, and cables by type, length and colour. */
export function materialsOf(site: Site, types: DeviceType[]): Material[] {
  const racks = (site.rack ?? []).map(({ name, height }) => ({ name, item: `Rack, ${height} U`, part: '' }));
  const devices = (site.device ?? []).map(({ name, type }) => {
    const found = types.find(one => one.name === type);
    return { name, item: found ? `${found.manufacturer} ${found.model}` : type, part: found?.['part-number'] ?? '' };
  });
  const cables = (site.cable ?? []).map(({ name, type, length, colour }) => {
    const item = ['Cable', type, length && `${Number(length)} m`, colour && `#${colour}`].filter(Boolean).join(', ');
    return { name, item, part: '' };
  });
  return [racks, devices, cables].flatMap(kind => {
    const groups = new Map<string, Material>();
    for (const { name, item, part } of sorted(kind, one => `${one.item} ${one.name}`)) {
      const names = [...(groups.get(`${item}\n${part}`)?.names ?? []), name];
      groups.set(`${item}\n${part}`, { count: names.length, item, part, names });
    }
    return [...groups.values()];
  });
}
