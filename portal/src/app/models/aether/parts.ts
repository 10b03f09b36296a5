import type { SystemState } from '../../api/targets';

/** What a slice says of its parts. */
export interface Slice {
  upf?: string;
  'connectivity-service'?: string;
  xapp?: Record<string, number>;
  fabric?: { id?: number };
  isolated?: { 'core-endpoint'?: string };
}

/** Where a site has them. */
export interface Site {
  'connectivity-service'?: Record<string, { endpoint?: string } | undefined>;
  upf?: { 'upf-id': string; 'config-endpoint'?: string }[];
  'small-cell'?: { enable?: boolean; 'control-endpoint'?: string }[];
  fabric?: { endpoint?: string };
}

export interface Part {
  name: string;
  /** That of its worst system; `unused` if the slice asks nothing of it. */
  status: NonNullable<SystemState['status']> | 'unused' | 'not-sent';
  addresses: string[];
  reason: string;
}

const WORST_FIRST = ['refused', 'unreachable', 'waiting', 'not-verified', 'in-sync'];

/** The four parts of a slice, each with how its systems are. */
export function partsOf(slice: Slice, site: Site, systems: SystemState[]): Part[] {
  const generation = slice['connectivity-service'] ?? '5g';
  const coreAddress = slice.isolated?.['core-endpoint'] ?? site['connectivity-service']?.[`core-${generation}`]?.endpoint;
  const core = part('Core', [coreAddress], systems, 'The site has no endpoint of a core.');

  const upf = site.upf?.find(one => one['upf-id'] === slice.upf);
  let userPlane = part('User plane', [upf?.['config-endpoint']], systems, 'Its UPF has no config-endpoint.');
  if (!slice.upf) userPlane = unused('User plane', 'The slice has no UPF.');
  else if (userPlane.status === 'not-sent' && userPlane.addresses.length && core.status !== 'not-sent') {
    userPlane = { ...userPlane, status: core.status, reason: 'It shares the outcome of the core.' };
  }

  const fabric = slice.fabric?.id
    ? part('Fabric', [site.fabric?.endpoint], systems, 'The site has no fabric.')
    : unused('Fabric', 'The slice has no number in a fabric.');

  const cells = (site['small-cell'] ?? []).filter(cell => cell.enable !== false).map(cell => cell['control-endpoint']);
  const radio = Object.values(slice.xapp ?? {}).some(share => share > 0)
    ? part('Radio', generation === '5g' ? cells : [], systems, 'No enabled 5G cell has a control-endpoint.')
    : unused('Radio', 'The slice has no shares.');
  return [core, userPlane, fabric, radio];
}

function unused(name: string, reason: string): Part {
  return { name, status: 'unused', addresses: [], reason };
}

function part(name: string, configured: (string | undefined)[], systems: SystemState[], withoutAddress: string): Part {
  const addresses = [...new Set(configured.flatMap(address => (address ? [address.replace(/\/+$/, '')] : [])))];
  const rank = (system: SystemState): number => WORST_FIRST.indexOf(system.status ?? 'waiting');
  const worst = systems.filter(system => addresses.includes(system.name)).sort((a, b) => rank(a) - rank(b))[0];
  if (worst) return { name, status: worst.status ?? 'waiting', addresses, reason: worst.reason ?? '' };
  return { name, status: 'not-sent', addresses, reason: addresses.length ? 'No backend of the target drives it.' : withoutAddress };
}
