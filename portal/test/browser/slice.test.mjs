// A slice at a simulated core, user plane, fabric and base station.
import assert from 'node:assert/strict';
import { after, afterEach, before, it } from 'node:test';
import { findings } from './accessibility.mjs';
import { Backend } from './backend.mjs';
import { Portal } from './server.mjs';

const DATA = '/api/v1/targets/works/data';
let portal;
let site;

before(
  async () => {
    [portal, site] = await Promise.all([Portal.start(), Backend.site()]);
    const { target, shared, configuration } = JSON.parse(site.at);
    await portal.request('POST', '/api/v1/targets', { name: 'works', ...target });
    await portal.request('PATCH', DATA, shared);
    await portal.request('PUT', `${DATA}?path=/site[site-id=berlin]`, configuration);
    await portal.request('DELETE', `${DATA}?path=/site[site-id=berlin]/slice[slice-id=robots]/upf`);
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(async () => {
  await portal.request('DELETE', '/api/v1/targets/works');
  await site?.stop();
});

function shows(page, part, text) {
  return page.getByRole('group', { name: part, exact: true }).getByText(text, { exact: true }).waitFor();
}

it('shows how each of the four parts of a slice is', async () => {
  const page = await portal.signedIn('targets/works?path=/site[site-id=berlin]/slice[slice-id=video]');
  await shows(page, 'Core', 'in effect');
  await shows(page, 'User plane', 'sent, not verified');
  await shows(page, 'Fabric', 'in effect');
  await shows(page, 'Radio', 'sent, not verified');

  await site.command('stop radio');
  await shows(page, 'Radio', 'does not answer');
  await shows(page, 'Fabric', 'in effect');
  assert.deepEqual(await findings(page, width => portal.picture(page, `parts of a slice ${width}`)), []);

  await page.goto(`${portal.url}/portal/targets/works?path=/site[site-id=berlin]/slice[slice-id=robots]`);
  await shows(page, 'User plane', 'not used');
});
