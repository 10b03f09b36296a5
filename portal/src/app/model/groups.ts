/** What a group gives: `operator@acme` is the role `operator` on the target `acme`, `operator` the same everywhere. */
export interface Grant {
  role: string;
  /** Empty for all. */
  target: string;
}

export function grantOf(group: string): Grant {
  const [, role, target] = group.match(/^([^@]+)@([a-z0-9.-]+)$/) ?? [group, group, ''];
  return { role, target };
}

export function groupOf({ role, target }: Grant): string {
  return target ? `${role}@${target}` : role;
}

/** "operator of acme". */
export function groupInWords(group: string): string {
  const { role, target } = grantOf(group);
  return target ? `${role} of ${target}` : role;
}

/** Groups that somebody who decides on changes can be given. */
export interface RoleChoice {
  label: string;
  groups: string[];
}

const NO_ROLE: RoleChoice = { label: 'with no further role', groups: [] };
const on = (role: string, targets: string[]) => targets.map(target => groupOf({ role, target }));

/** For a loop's reviewers, who commit with their own rights. The first is the default. */
export function reviewerRoles(targets: string[]): RoleChoice[] {
  return targets.length ? [{ label: `as operator of ${targets.join(', ')}`, groups: on('operator', targets) }, NO_ROLE] : [NO_ROLE];
}

/** For approvers, who have to read all of a change. The first is the default: the least that reads all of the rule's targets. */
export function approverRoles(named: string[], isForAllTargets: boolean): RoleChoice[] {
  const targets = named.filter(target => target !== 'system');
  const identities = isForAllTargets ? ['subscriber-data'] : on('subscriber-data', targets);
  const suffix = identities.length ? ', with subscriber data' : '';
  const wide = { label: `as reader of all targets and settings${suffix}`, groups: ['reader', ...identities] };
  if (isForAllTargets || named.includes('system')) return [wide, NO_ROLE];
  if (!targets.length) return [NO_ROLE, wide];
  const narrow = { label: `as reader of ${targets.join(', ')}${suffix}`, groups: [...on('reader', targets), ...identities] };
  return [narrow, wide, ...reviewerRoles(targets)];
}
