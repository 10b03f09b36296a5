import type { components } from '@api';
import type { Violation } from './api-types';

export type Objection = components['schemas']['ApiObjection'];

/** What a review says, each thing once. */
export interface Findings {
  /** What is wrong with the values. Forms show these at their fields. */
  violations: Violation[];
  /** Why the commit would be refused, whatever the values are. */
  denials: Objection[];
  /** Where the commit would go instead of taking effect. */
  diversion?: Objection;
}

/** The admission chain sees only changes that fit their models. So where it denies, all violations are its denials once more. */
export function findingsOf({ violations, objections = [] }: { violations: Violation[]; objections?: Objection[] }): Findings {
  const denials = objections.filter(({ outcome }) => outcome === 'deny');
  if (!denials.length) return { violations, denials, diversion: objections[0] };
  const isAboutValues = denials.every(({ check }) => check === 'settings' || check === 'policy') && violations.every(({ path }) => path);
  return isAboutValues ? { violations, denials: [] } : { violations: [], denials };
}

const HEADINGS: Record<string, string | undefined> = {
  'deny settings': 'These settings cannot work',
  'deny rule-paths': 'A rule would no longer apply',
  'deny memory': 'There is no room for this',
  'deny guard-rails': 'A guard rail does not allow this',
  'deny lock': 'Another commit has to be confirmed or undone first',
  'deny ownership': 'This has to be changed in Git',
  'deny policy': 'The policy does not allow this',
  'divert rights': 'You may propose this, and somebody else commits it',
  'divert ownership': 'This goes to a branch in Git, and takes effect when that is merged',
};

export function headingOf({ outcome, check, cause }: Objection): string {
  if (cause === 'service') return 'This has to be changed in its service';
  return HEADINGS[`${outcome} ${check}`] ?? (outcome === 'deny' ? 'The server would refuse this' : 'This goes to reviewers first');
}
