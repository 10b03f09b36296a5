import { Schema } from './schema';

/** The headings of forms and pages about a backend. `docs/concepts/five-ideas.md` explains them. */
export const IDEAS = {
  may: 'What Trimtab may do',
  ours: 'How much of it is ours',
  wins: 'Which side wins',
  waits: 'Why changes wait',
} as const;

/** What the drift policies allow, in the order in which forms offer them. */
export const POLICIES: Record<string, string> = {
  report: 'Send changes, and report drift',
  adopt: 'Send changes, and adopt drift',
  correct: 'Send changes, and correct drift',
};

/** The question of each form that sets up an adapter. */
export const SHARING = {
  question: 'Do people also edit the systems that it configures?',
  no: 'No, only Trimtab does',
  yes: 'Yes, so report their edits and do not overwrite them',
} as const;

/** The connection of an adapter. Unless people share its system, the server chooses the drift policy. */
export function adapterConnection(adapter: string, isShared: boolean): object {
  return { adapter, ...(isShared ? { drift: 'report' } : {}) };
}

export const OBSERVING = 'Only observe it, and never write to it';

/** The settings of a backend that belong to an idea, in the order of the form. */
const SETTINGS = new Map<string, string>([
  ['observe-only', IDEAS.may],
  ['drift', IDEAS.may],
  ['drift-interval', IDEAS.may],
  ['drift-events', IDEAS.may],
  ['on-removal', IDEAS.may],
  ['exclusive', IDEAS.ours],
  ['strict-path', IDEAS.ours],
]);

function settingOf(leaf: Schema): string {
  return leaf['x-yang-path']?.match(/^\/system\/targets\/target\/(?:connection|backend)\/([^/]+)$/)?.[1] ?? '';
}

/** The idea that a leaf belongs to, if it is such a setting of a backend. */
export function ideaOf(leaf: Schema): string | undefined {
  return SETTINGS.get(settingOf(leaf));
}

/** The fields that belong to an idea, with those of each idea together. */
export function byIdea<T extends { schema: Schema }>(fields: T[]): T[] {
  return [...SETTINGS.keys()].flatMap(name => fields.filter(field => settingOf(field.schema) === name));
}
