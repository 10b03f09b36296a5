// Whether a page is for everyone: axe finds nothing, and it fits into a phone.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

const AXE = readFileSync(new URL(import.meta.resolve('axe-core')), 'utf8');
const SCREENS = [
  [360, 'dark'],
  [1440, 'light'],
];

/** Right after such a change, Chromium tells the old colours of some elements. */
function drawAnew() {
  const root = document.documentElement;
  root.hidden = true;
  root.getBoundingClientRect();
  root.hidden = false;
}

/**
 * What axe finds on a phone and on a screen, each with an element that it is about, and how much too wide the page is.
 *
 * @param onShown called with each width
 */
export async function findings(page, onShown = () => undefined) {
  await page.evaluate(AXE);
  const found = [];
  for (const [width, colorScheme] of SCREENS) {
    await page.setViewportSize({ width, height: 860 });
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.evaluate(drawAnew);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ['violations'] }));
    const here = violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 300)}`);
    if (wide > 0) here.push(`${wide} pixels too wide`);
    found.push(...here.map(finding => `${finding} (${width}, ${colorScheme})`));
    await onShown(width);
  }
  return found;
}

/** Takes a picture of a page at each width, and fails on any finding. */
export async function look(portal, page, name) {
  assert.deepEqual(await findings(page, width => portal.picture(page, `${name} ${width}`)), []);
}
