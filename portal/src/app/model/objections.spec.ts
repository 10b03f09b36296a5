import assert from 'node:assert/strict';
import { it } from 'node:test';
import { findingsOf, headingOf, Objection } from './objections';

const LOCK: Objection = { check: 'lock', outcome: 'deny', detail: 'locked' };
const BRANCH: Objection = { check: 'ownership', outcome: 'divert', detail: 'to a branch' };
const APPROVAL: Objection = { check: 'approval', outcome: 'divert', detail: 'to approvers' };
const AT_FIELD = { target: 'acme', path: '/a/b', rule: 'range', message: 'too large' };

it('keeps the violations of a model', () => {
  assert.deepEqual(findingsOf({ violations: [AT_FIELD] }).violations, [AT_FIELD]);
});

it('tells a denial once and at no field, also if its violation has a path', () => {
  const violations = [{ target: 'acme', rule: 'failed-precondition', message: 'locked' }, AT_FIELD];
  const rail: Objection = { check: 'guard-rails', outcome: 'deny', detail: 'too large' };
  assert.deepEqual(findingsOf({ violations, objections: [rail, LOCK, APPROVAL] }), { violations: [], denials: [rail, LOCK] });
});

it('leaves a wrong setting at its field', () => {
  const objections: Objection[] = [{ check: 'settings', outcome: 'deny', detail: 'too large' }];
  assert.deepEqual(findingsOf({ violations: [AT_FIELD], objections }), { violations: [AT_FIELD], denials: [] });
});

it('leaves what the policy denies at its field, unless it names no path', () => {
  const objections: Objection[] = [{ check: 'policy', outcome: 'deny', detail: 'too large' }];
  assert.deepEqual(findingsOf({ violations: [AT_FIELD], objections }), { violations: [AT_FIELD], denials: [] });
  assert.deepEqual(findingsOf({ violations: [{ ...AT_FIELD, path: undefined }], objections }), { violations: [], denials: objections });
});

it('takes the first diversion, as the server does', () => {
  assert.equal(findingsOf({ violations: [], objections: [BRANCH, APPROVAL] }).diversion, BRANCH);
});

it('has words for a check that it does not know', () => {
  assert.equal(headingOf({ ...LOCK, check: 'new' }), 'The server would refuse this');
});
