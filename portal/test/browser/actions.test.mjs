// Actions as buttons. The server has no code for those of the model below, so the browser is given their answers.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, afterEach, before, describe, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Portal } from './server.mjs';

const YANG = `module plant {
  yang-version 1.1; namespace urn:plant; prefix p;
  list pump {
    key name;
    leaf name { type string; }
    leaf-list valve { type string; }
    action start {
      description "Starts the pump.";
      input {
        leaf speed { type uint8 { range 1..100; } mandatory true; units percent; }
        leaf valve { type leafref { path "../../valve"; } }
        leaf pin { type string; }
      }
    }
    action drain;
  }
}`;
const PUMP = '/pump[name=a]';
const leaf = { type: 'string', 'x-yang-kind': 'leaf' };
const OUTPUT = { properties: { state: leaf, step: { 'x-yang-kind': 'list', items: { properties: { text: leaf } } } } };
let portal;

before(
  async () => {
    portal = await Portal.start();
    await portal.request('PUT', '/api/v1/models/plant/1.0.0', { source: [{ 'file-name': 'plant.yang', text: YANG, implemented: true }] });
    await portal.request('POST', '/api/v1/targets', { name: 'works', model: 'plant', version: '1.0.0' });
    await portal.request('PUT', `/api/v1/targets/works/data?path=${PUMP}`, { valve: ['inlet'] });
  },
  { timeout: 180_000 },
);
after(async () => {
  await portal.request('DELETE', '/api/v1/targets/works');
  await portal.request('DELETE', '/api/v1/models/plant/1.0.0');
});
afterEach(() => portal.leave());

describe('an action', () => {
  it('is a button with a form, which shows what is wrong and then the output', async () => {
    const input = await portal.request('GET', '/api/v1/models/plant/1.0.0/schema?path=/pump/start');
    const offer = (name, may) => ({ name, path: `${PUMP}/${name}`, 'may-call': may, implemented: true, input, output: OUTPUT });
    const calls = [];
    const page = await portal.signedIn('targets');
    await page.route('**/targets/works/actions?*', route => {
      if (route.request().method() === 'GET') return route.fulfill({ json: { actions: [offer('start', true), offer('drain', false)] } });
      const { speed } = route.request().postDataJSON();
      calls.push(route.request().postDataJSON());
      if (speed < 50) return route.fulfill({ json: { state: '<b>running</b>', step: [{ text: 'opened' }, { text: 'primed' }] } });
      return route.fulfill({
        status: 422,
        json: { type: 'x/invalid', violations: [{ path: `${PUMP}/start/speed`, rule: 'must', message: 'Too fast.' }] },
      });
    });
    await page.goto(`${portal.url}/portal/targets/works?path=${PUMP}`);
    const buttons = page.getByRole('group', { name: 'Actions' }).getByRole('button');
    await buttons.first().waitFor();
    assert.deepEqual(await buttons.allInnerTexts(), ['Start']);

    await buttons.click();
    const dialog = page.getByRole('dialog');
    const start = dialog.getByRole('button', { name: 'Start' });
    await start.click();
    await dialog.getByText('This is needed.').waitFor();
    await dialog.getByLabel('Speed').fill('90');
    await dialog.getByLabel('Valve').click();
    await page.getByRole('option', { name: 'inlet' }).click();
    await start.click();
    await dialog.locator('tt-field-row').getByText('Too fast.').waitFor();
    await look(portal, page, 'the form of an action');
    await dialog.getByLabel('Speed').fill('20');
    await start.click();

    await dialog.getByText('<b>running</b>').waitFor();
    await dialog.getByText('primed').waitFor();
    await look(portal, page, 'the output of an action');
    assert.deepEqual(calls, [
      { speed: 90, valve: 'inlet' },
      { speed: 20, valve: 'inlet' },
    ]);
    await dialog.getByRole('button', { name: 'Close' }).click();
  });

  it('of a route for alarms sends a test notification', async t => {
    const received = [];
    const receiver = createServer((request, answer) => {
      received.push(request.method);
      answer.end();
    }).listen(0, '127.0.0.1');
    await once(receiver, 'listening');
    t.after(() => receiver.close());
    const host = `127.0.0.1:${receiver.address().port}`;
    const settings = '/api/v1/targets/system/data?path=/system/alarms';
    await portal.request('PUT', settings, { host: [host], route: [{ name: 'night', alertmanager: { url: `http://${host}` } }] });
    t.after(() => portal.request('DELETE', settings));
    const page = await portal.signedIn('targets/system?path=/system/alarms/route[name=night]');

    await page.getByRole('button', { name: 'Test' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Test' }).click();

    await page.getByRole('dialog').getByText('Result', { exact: true }).waitFor();
    assert.ok(received.includes('POST'));
  });
});
