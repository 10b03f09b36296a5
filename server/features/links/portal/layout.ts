import { Graph, layout } from '@dagrejs/dagre';
import { naturalOrder } from '@portal/model/natural-order';
import { Cable } from './cables';
import type { Device } from './links-api';

/** The usual words for roles, from the top of a network to its bottom. */
const ROLES = [/border|wan|gateway|firewall/, /super|core/, /spine/, /agg|dist/, /leaf|tor\b/, /access/, /server|host/];
/** Above this, ordering takes too long, and names are a better guide than crossings. */
const ORDERED_LINKS_MAX = 150;
const ROOMY = { width: 168, height: 56, gap: 22, rowGap: 26, tierGap: 104 };
const DENSE = { width: 140, height: 46, gap: 8, rowGap: 10, tierGap: 72 };

export interface Box {
  id: string;
  left: number;
  top: number;
  width: number;
  height: number;
}

export interface Layout {
  height: number;
  isDense: boolean;
  boxes: Box[];
  /** Has the SVG path of each cable whose two devices are there, by its key. */
  curves: Map<string, string>;
}

type Peers = Map<string, Set<string>>;

/** Sorts devices into tiers: other sites, the site by its roles or by the distance from its hubs, and unmanaged neighbours. */
export function tiersOf(devices: Device[], cables: Cable[], site: string): string[][] {
  const peers: Peers = new Map(devices.map(({ id }) => [id, new Set()]));
  for (const { a, b } of cables.filter(({ a, b }) => peers.has(a.device) && peers.has(b.device))) {
    peers.get(a.device)!.add(b.device);
    peers.get(b.device)!.add(a.device);
  }
  const own = devices.filter(device => device.managed && device.site === site);
  const ranks = new Map<string, number>();
  for (const { id, role = '' } of own) {
    const rank = ROLES.findIndex(words => words.test(role.toLowerCase()));
    if (rank >= 0) ranks.set(id, rank);
  }
  const open = new Set(own.map(({ id }) => id).filter(id => !ranks.has(id)));
  if (!ranks.size) hubs([...open], peers).forEach(id => ranks.set(id, 0));
  // Iterating a map also visits what is added meanwhile, so this is a search by breadth.
  for (const [id, rank] of ranks) for (const peer of peers.get(id)!) if (open.has(peer) && !ranks.has(peer)) ranks.set(peer, rank + 1);
  const last = devices.length + ROLES.length;
  const rankOf = ({ id, managed }: Device) => ranks.get(id) ?? (open.has(id) ? last : managed ? -1 : last + 1);
  const sorted = devices.toSorted((one, other) => rankOf(one) - rankOf(other) || naturalOrder(one.name, other.name));
  const tiers = [...Map.groupBy(sorted, rankOf).values()].map(tier => tier.map(({ id }) => id));
  return cables.length > ORDERED_LINKS_MAX ? tiers : untangled(tiers, peers);
}

/** Hubs have the most peers, and no cable between them. */
function hubs(ids: string[], peers: Peers): string[] {
  const degree = (id: string) => [...peers.get(id)!].filter(peer => !peer.startsWith('?')).length;
  const most = Math.max(0, ...ids.map(degree));
  const found: string[] = [];
  for (const id of ids.toSorted((one, other) => degree(other) - degree(one))) {
    if (degree(id) >= most * 0.75 && !found.some(hub => peers.get(id)!.has(hub))) found.push(id);
  }
  return found;
}

/** Orders each tier for few crossings. Devices below the same devices stay in the order of their names. */
function untangled(tiers: string[][], peers: Peers): string[][] {
  const level = new Map(tiers.flatMap((tier, index) => tier.map(id => [id, index] as const)));
  const above = (id: string) => [...peers.get(id)!].filter(peer => level.get(peer)! < level.get(id)!).sort();
  const graph = new Graph();
  graph.setGraph({});
  for (const id of level.keys()) graph.setNode(id, { width: 1, height: 1 });
  for (const id of level.keys()) above(id).forEach(peer => graph.setEdge(peer, id, { minlen: level.get(id)! - level.get(peer)! }));
  layout(graph);
  const place = new Map<string, number>();
  const mean = (numbers: number[]) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;
  return tiers.map(tier => {
    // A group stands below its peers. Dagre decides between groups that have the same middle.
    const below = ([id]: string[]) => (above(id).length ? mean(above(id).map(peer => place.get(peer)!)) : 1);
    const x = (group: string[]) => mean(group.map(id => graph.node(id).x));
    const groups = [...Map.groupBy(tier, id => above(id).join(' ')).values()];
    const ordered = groups.sort((one, other) => below(one) - below(other) || x(one) - x(other)).flat();
    ordered.forEach((id, index) => place.set(id, (index + 0.5) / ordered.length));
    return ordered;
  });
}

/** Places the tiers from top to bottom. A tier that is wider than the page continues in further rows. */
export function arrange(tiers: string[][], cables: Cable[], width: number): Layout {
  const isDense = tiers.some(tier => tier.length * (ROOMY.width + ROOMY.gap) > width * (width < 640 ? 1 : 2));
  const size = isDense ? DENSE : ROOMY;
  const fitting = Math.max(1, Math.floor((width + size.gap) / (size.width + size.gap)));
  const boxes = new Map<string, Box>();
  let [top, height] = [0, 0];
  for (const tier of tiers) {
    const perRow = Math.ceil(tier.length / Math.ceil(tier.length / fitting));
    const step = Math.min(width / perRow, size.width * 1.6);
    tier.forEach((id, index) => {
      const row = Math.floor(index / perRow);
      const left = width / 2 + ((index % perRow) - (perRow - 1) / 2) * step - size.width / 2;
      boxes.set(id, { id, left, top: top + row * (size.height + size.rowGap), width: size.width, height: size.height });
    });
    height = boxes.get(tier.at(-1)!)!.top + size.height;
    top = height + size.tierGap;
  }
  return { height: height + 26, isDense, boxes: [...boxes.values()], curves: curves(boxes, cables) };
}

/** Gives each cable a place of its own at the edge of a box, so that parallel cables can be told apart. */
function curves(boxes: Map<string, Box>, cables: Cable[]): Map<string, string> {
  const plugs = cables
    .filter(({ a, b }) => boxes.has(a.device) && boxes.has(b.device))
    .map(({ key, a, b }) => {
      const [upper, lower] = [boxes.get(a.device)!, boxes.get(b.device)!].sort((one, other) => one.top - other.top);
      const plug = (box: Box, far: Box, isBelow: boolean) => ({ box, far, x: 0, y: box.top + (isBelow ? box.height : 0) });
      return { key, from: plug(upper, lower, true), to: plug(lower, upper, upper.top === lower.top) };
    });
  const all = plugs.flatMap(({ from, to }) => [from, to]);
  for (const edge of Map.groupBy(all, ({ box, y }) => `${y} ${box.id}`).values()) {
    edge.sort((one, other) => one.far.left - other.far.left);
    edge.forEach((plug, index) => (plug.x = plug.box.left + (plug.box.width * (index + 1)) / (edge.length + 1)));
  }
  return new Map(
    plugs.map(({ key, from, to }) => {
      const middle = from.y === to.y ? from.y + 30 : (from.y + to.y) / 2;
      return [key, `M${from.x} ${from.y}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${to.y}`];
    }),
  );
}
