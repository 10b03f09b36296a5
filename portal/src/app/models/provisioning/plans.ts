/** A site of the model `provisioning`, arranged for the people who build it. Everything is read with its defaults. */

import { naturalOrder } from '../../model/natural-order';
import { Bounds, boundsOf, compare, isIpv6, numberOf, textOf } from './addresses';

export interface DeviceType {
  name: string;
  manufacturer: string;
  model: string;
  'part-number'?: string;
  /** A half unit comes as text. */
  height: number | string;
  'full-depth'?: boolean;
  boot?: string;
}

interface Host {
  name: string;
  interface?: { name: string; 'mac-address'?: string; address?: { prefix: string; ip: string }[] }[];
}

export interface Device extends Host {
  'display-name'?: string;
  type: string;
  role: string;
  'serial-number'?: string;
  rack?: string;
  position?: number | string;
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
  'ipv6-block'?: string;
  rack?: { name: string; height: number; 'display-name'?: string }[];
  vlan?: { name: string; id: number }[];
  prefix?: { name: string; cidr: string; vlan?: string; gateway?: string }[];
  reservation?: { name: string; prefix?: string; ip: string; last?: string }[];
  device?: Device[];
  'virtual-machine'?: Host[];
  cable?: Cable[];
}

export interface Rack {
  name: string;
  label: string;
  height: number;
  /** The units that no device takes on either face. */
  free: number;
  /** From the top down. */
  mounted: (Device & { position: number; height: number; model: string; isHalfDepth: boolean })[];
  /** In the rack, but in no unit. */
  loose: Device[];
}

function sorted<T>(all: T[] | undefined, key: (one: T) => string): T[] {
  return (all ?? []).toSorted((a, b) => naturalOrder(key(a), key(b)));
}

export function racksOf(site: Site, types: DeviceType[]): Rack[] {
  return sorted(site.rack, rack => rack.name).map(({ name, height, 'display-name': label = name }) => {
    const devices = sorted(site.device, device => device.name)
      .filter(device => device.rack === name)
      .map(device => {
        const type = types.find(one => one.name === device.type);
        const size = { height: Number(type?.height ?? 1), isHalfDepth: type?.['full-depth'] === false };
        return { ...device, ...size, position: Number(device.position ?? 0), model: type?.model ?? device.type };
      });
    const isMounted = (device: (typeof devices)[number]) => device.position > 0 && device.height > 0;
    const mounted = devices.filter(isMounted).sort((a, b) => b.position - a.position);
    const halves = new Set(mounted.flatMap(one => Array.from({ length: 2 * one.height }, (_, half) => 2 * one.position + half)));
    return { name, label, height, free: height - halves.size / 2, mounted, loose: devices.filter(device => !isMounted(device)) };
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
  /** What no prefix has of the site's blocks, as the largest prefixes that fit. */
  freePrefixes: string[];
}

export function addressPlanOf(site: Site): AddressPlan {
  const prefixes = (site.prefix ?? []).toSorted((a, b) => compare(boundsOf(a.cidr)[0], boundsOf(b.cidr)[0]));
  const subnets = prefixes.map(({ name, cidr, vlan, gateway }) => {
    const [network, end] = boundsOf(cidr);
    const margin = end - network > 1n ? 1n : 0n; // a link of one or two addresses has no network or broadcast address
    const [first, last] = [network + margin, isIpv6(network) ? end : end - margin];
    const ranges = rangesOf(first, last, usersOf(site, name, gateway));
    const free = ranges.reduce((sum, range) => sum + (range.user ? 0 : range.size), 0);
    const id = site.vlan?.find(one => one.name === vlan)?.id;
    return { name, cidr, vlan: id, size: Number(last - first + 1n), free, ranges };
  });
  const reserved = (site.reservation ?? []).filter(one => !one.prefix).map(boundsOfReservation);
  const taken = [...prefixes.map(({ cidr }) => boundsOf(cidr)), ...reserved];
  return { subnets, freePrefixes: blocksOf(site).flatMap(block => freeIn(boundsOf(block), taken)) };
}

export function blocksOf(site: Site): string[] {
  return [site.block, site['ipv6-block']].filter(block => block !== undefined);
}

/** Of two users of an address, the later one is shown. */
type Users = (Pick<Range, 'user' | 'mac'> & { bounds: Bounds })[];

function usersOf(site: Site, prefix: string, gateway?: string): Users {
  const users: Users = (site.reservation ?? [])
    .filter(one => one.prefix === prefix)
    .toSorted((a, b) => Number(!a.last) - Number(!b.last))
    .map(one => ({ bounds: boundsOfReservation(one), user: `${one.name} (reserved)` }));
  for (const host of [...(site.device ?? []), ...(site['virtual-machine'] ?? [])]) {
    for (const port of host.interface ?? []) {
      const address = port.address?.find(one => one.prefix === prefix);
      if (address) users.push({ bounds: boundsOfReservation(address), user: `${host.name} ${port.name}`, mac: port['mac-address'] });
    }
  }
  if (gateway) {
    const bounds = boundsOfReservation({ ip: gateway });
    const present = users.filter(one => one.bounds.every(end => end === bounds[0])).at(-1);
    users.push({ bounds, mac: present?.mac, user: present ? `${present.user} (gateway)` : 'gateway' });
  }
  return users;
}

function rangesOf(first: bigint, last: bigint, users: Users): Range[] {
  const edges = users.flatMap(({ bounds }) => [bounds[0], bounds[1] + 1n]).filter(edge => edge > first && edge <= last);
  const starts = [...new Set([first, ...edges])].sort(compare);
  const singles = new Map(users.filter(({ bounds }) => bounds[0] === bounds[1]).map(one => [one.bounds[0], one]));
  const spans = users.filter(({ bounds }) => bounds[0] !== bounds[1]);
  return starts.map((from, index) => {
    const to = (starts.at(index + 1) ?? last + 1n) - 1n;
    const found = singles.get(from) ?? spans.find(({ bounds }) => bounds[0] <= from && from <= bounds[1]);
    return { first: textOf(from), last: textOf(to), size: Number(to - from + 1n), user: found?.user, mac: found?.mac };
  });
}

function freeIn([first, last]: Bounds, taken: Bounds[]): string[] {
  const inside = taken.filter(([from, to]) => from <= last && to >= first);
  if (!inside.length) return [`${textOf(first)}/${(isIpv6(first) ? 128 : 32) - Math.log2(Number(last - first + 1n))}`];
  if (inside.some(([from, to]) => from <= first && to >= last)) return [];
  const middle = (first + last + 1n) / 2n;
  return [...freeIn([first, middle - 1n], inside), ...freeIn([middle, last], inside)];
}

function boundsOfReservation({ ip, last = ip }: { ip: string; last?: string }): Bounds {
  const [one, other] = [numberOf(ip), numberOf(last)].sort(compare);
  return [one, other];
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
