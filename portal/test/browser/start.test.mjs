// The first page with lists that a server seldom has all at once, and every page without a server. Real alarms are in operate.test.mjs.
import assert from 'node:assert/strict';
import { afterEach, before, describe, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Portal } from './server.mjs';

const NOW = new Date().toISOString();
const NONE = { critical: 0, major: 0, minor: 0, warning: 0, indeterminate: 0, closed: 0, shelved: 0 };
const EMPTY = { checked: NOW, fresh: true, unchecked: [], counts: NONE, total: 0, alarms: [] };
let portal;

before(async () => (portal = await Portal.start()), { timeout: 180_000 });
afterEach(() => portal.leave());

const heading = (page, name) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const alarm = (type, severity, path, text, more) => ({
  resource: `acme:${path}`,
  target: 'acme',
  type,
  qualifier: '',
  severity,
  text,
  advice: 'Check the site and its network.',
  link: `/targets/acme?path=${path}`,
  raised: NOW,
  changed: NOW,
  operatorState: 'none',
  path: `/alarm[id=${type}]`,
  mayCall: true,
  beneath: [],
  beneathTotal: 0,
  ...more,
});

/** The first page of a server that gives these answers. */
async function first(answers) {
  const page = await portal.signedIn('targets');
  const all = {
    alarms: EMPTY,
    'change-requests': { changeRequests: [] },
    'pending-commits': { commits: [] },
    'workflow-instances': { instances: [] },
    ...answers,
  };
  for (const [name, json] of Object.entries(all))
    await page.route(
      ({ pathname }) => pathname === `/api/v1/${name}`,
      route => route.fulfill({ json }),
    );
  await page.getByRole('link', { name: 'Trimtab, start' }).click();
  return page;
}

describe('the first page', () => {
  it('has the alarms, what waits for the reader, and the rollouts under way', async () => {
    const beneath = [
      alarm('device-disconnected', 'minor', '/site[site-id=berlin]/device[device-id=camera-1]', 'The device is not connected.'),
    ];
    const alarms = [
      alarm('site-probe', 'critical', '/site[site-id=berlin]', 'The probe of the site has been silent for 5 minutes.', {
        beneath,
        beneathTotal: 12,
      }),
      alarm('pool-nearly-full', 'warning', '/site[site-id=lyon]', '<img src=x> has 3 addresses left.', {
        operatorState: 'ack',
        operator: 'olga',
        note: 'ordered <b>more</b>',
      }),
      alarm('dial-without-data', 'minor', '/site[site-id=lyon]', 'No data.', { operatorState: 'closed', operator: 'olga' }),
    ];
    const request = { status: 'waiting', mayDecide: true, targets: ['acme'], created: NOW };
    const page = await first({
      alarms: { ...EMPTY, counts: { ...NONE, critical: 1, warning: 1, closed: 1, shelved: 2 }, total: 3, alarms },
      'change-requests': {
        changeRequests: [
          { ...request, id: 'a', author: 'olga', comment: 'More bandwidth for video', committer: 'author' },
          { ...request, id: 'b', author: 'balancer', comment: '', committer: 'reviewer' },
          { ...request, id: 'c', author: 'olga', comment: 'For others', mayDecide: false },
        ],
      },
      rollouts: {
        rollouts: ['running', 'completed'].map(status => ({
          id: status,
          target: 'edge',
          deployment: 'core',
          version: '1.2.0',
          status,
          by: 'olga',
          started: NOW,
          wave: 1,
          waveCount: 3,
        })),
      },
    });

    await heading(page, '2 alarms, and 2 things wait for you');
    await page.getByText('<img src=x> has 3 addresses left.').waitFor();
    await page.getByText('12 alarms beneath it').click();
    await page.getByText('acme / Site berlin / Device camera-1').waitFor();
    await page.getByText('wave 1 of 3').waitFor();
    assert.deepEqual(await page.getByRole('list', { name: 'Waiting for you' }).getByRole('heading').allInnerTexts(), [
      'More bandwidth for video',
      'Proposal of balancer',
    ]);
    assert.deepEqual(await page.locator('nav .need').allTextContents(), ['4 to look at', '1 for you', '1 for you']);
    await look(portal, page, 'the first page');
    await page.getByRole('link', { name: 'Site probe' }).click();
    await page.waitForURL(/targets\/acme\?path=.*berlin/);
  });

  it('does not say that all is well if a source could not be checked', async () => {
    const page = await first({ alarms: { ...EMPTY, fresh: false, unchecked: ['Prometheus does not answer.'] } });

    await heading(page, 'Not everything could be checked');
    await page.getByText('Prometheus does not answer.').waitFor();
  });

  it('and every other one say so when the server hangs, and nothing stays green', async () => {
    const page = await first({});
    const colour = name => page.evaluate(token => getComputedStyle(document.documentElement).getPropertyValue(token), name);
    const note = page.getByRole('alert').getByText('No connection to the server.');
    await heading(page, 'All is well');

    await page.route('**/api/v1/me', () => undefined);

    await note.waitFor();
    await heading(page, 'The state is not known');
    assert.equal(await colour('--good'), await colour('--soft'));
    await look(portal, page, 'a lost server');
    await page.getByRole('link', { name: 'Targets', exact: true }).click();
    await heading(page, 'Targets');
    await note.waitFor();
    await page.unroute('**/api/v1/me');
    await note.waitFor({ state: 'hidden' });
    assert.notEqual(await colour('--good'), await colour('--soft'));
  });
});
