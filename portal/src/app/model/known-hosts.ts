export const KNOWN_HOSTS = 'known_hosts';
export const KNOWN_CERTIFICATES = 'known_certificates';

/** Each host of known_hosts with its key, or of known_certificates with its fingerprint. Comments and revocations are left out. */
function pinsOf(file: string): { host: string; key: string }[] {
  return file
    .split('\n')
    .map(line => line.trim().split(/\s+/))
    .filter(([hosts, second]) => second && !/^[#@]/.test(hosts))
    .flatMap(([hosts, second, key = second]) => hosts.split(',').map(host => ({ host: host.toLowerCase(), key })));
}

export function hostsOf(file: string): string[] {
  return [...new Set(pinsOf(file).map(({ host }) => host))];
}

/** The hosts that lose a key. */
export function droppedHosts(before: string, after: string): string[] {
  const kept = new Set(pinsOf(after).map(({ host, key }) => `${host} ${key}`));
  return [...new Set(pinsOf(before).flatMap(({ host, key }) => (kept.has(`${host} ${key}`) ? [] : host)))];
}

/** The devices that the file surely lacks. A hashed name or a pattern may stand for any. */
export function unpinned<T extends { connection: Record<string, unknown> }>(file: string, devices: T[]): T[] {
  const hosts = new Set(hostsOf(file));
  if ([...hosts].some(host => /[|*?]/.test(host))) return [];
  return devices.filter(({ connection: { address, port, proxy } }) => {
    const name = `${proxy ? `via-${proxy}@` : ''}${address}`.toLowerCase();
    return !hosts.has(`[${name}]:${port}`) && !(Number(port) === 22 && hosts.has(name));
  });
}
