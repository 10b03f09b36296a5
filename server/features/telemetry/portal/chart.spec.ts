import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { chart } from './chart';

const at = (time: string, value: number) => ({ time: `2026-01-01T${time}Z`, value });

describe('a chart', () => {
  it('ends at the newest point, and leaves a gap where nothing was measured', () => {
    const points = [at('09:00:00', 0), at('09:00:30', 55), at('10:00:00', 11)];
    const area = 'M0.0 100L0.0 100L0.8 45V100zM100.0 100L100.0 89V100z';
    assert.deepEqual(chart(points, 100), { line: 'M0.0 100h0L0.8 45M100.0 89h0', area, limit: 0, peak: 55, ticks: [100, 50, 0] });
  });

  it('has round values on its axis, also below zero', () => {
    assert.deepEqual(chart([at('09:00:00', 37e6)]).ticks, [40e6, 20e6, 0]);
    assert.deepEqual(chart([at('09:00:00', -73)]).ticks, [0, -40, -80]);
  });

  it('draws nothing but zeros at the bottom', () => {
    assert.equal(chart([at('09:00:00', 0)]).line, 'M100.0 100h0');
  });
});
