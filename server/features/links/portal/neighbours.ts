import { Http } from '@portal/api/http';
import { url } from '@portal/api/url';
import { formatPath, parsePath } from '@portal/model/path';

/** Each site is a request. */
const SITES_MAX = 10;

/** What the maps of their sites show at the other end of the cables of some targets. */
export async function neighboursOf(http: Http, names: string[]): Promise<Map<string, string>> {
  const { targets } = await http.get(url('/api/v1/targets'), { selector: `trimtab/name in (${names.join(',')})`, details: true });
  const sites = new Set(targets.map(({ label }) => label?.find(({ name }) => name === 'site')?.value));
  const maps = await Promise.all([...sites].slice(0, SITES_MAX).map(site => http.get(url('/api/v1/links'), site ? { site } : undefined)));
  const found = new Map<string, string>();
  for (const { devices, links } of maps) {
    const nameOf = new Map(devices.map(({ id, name }) => [id, name]));
    for (const [near, far] of links.flatMap(({ a, b }) => [
      [a, b],
      [b, a],
    ])) {
      if (near.path) found.set(`${near.device} ${formatPath(parsePath(near.path))}`, `${nameOf.get(far.device) ?? far.device} ${far.port}`);
    }
  }
  return found;
}
