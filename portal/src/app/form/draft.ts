import { Field, Layout, putAt, valueAt } from '../model/fields';
import { Schema } from '../model/schema';
import { check, fromText, MASK, toText } from '../model/values';
import { othersOf } from './others';

/**
 * What a form holds, by key: texts for leaves, lists of texts for leaf-lists. A presence container has the text `true` or none, and a choice the
 * name of the chosen case. An empty text is "not set".
 */
export interface Draft {
  text: Record<string, string>;
  lists: Record<string, string[]>;
  /** What the form has no control for; its JSON has it, too. */
  others: Record<string, unknown>;
}

export function isMany(field: Field): boolean {
  return field.schema['x-yang-kind'] === 'leaf-list';
}

export function draftOf(layout: Layout, node: unknown): Draft {
  const draft: Draft = { text: {}, lists: {}, others: othersOf(layout, node) };
  for (const part of layout.parts) {
    if (part.schema['x-yang-presence']) draft.text[part.key] = valueAt(node, part.key) === undefined ? '' : 'true';
    for (const field of part.fields) {
      const value = field.key in draft.others ? undefined : masked(valueAt(node, field.key), field);
      if (isMany(field)) draft.lists[field.key] = ((value as unknown[] | undefined) ?? []).map(toText);
      else draft.text[field.key] = toText(value);
    }
  }
  return settled(layout, draft);
}

/** A form never shows a secret, not even to those who may read it: they can only set it anew. */
function masked(value: unknown, { schema }: Field): unknown {
  return value === undefined || !schema['x-yang-secret'] ? value : Array.isArray(value) ? [MASK] : MASK;
}

/** The draft with the containers and cases that its values need. */
export function settled(layout: Layout, draft: Draft): Draft {
  for (const part of layout.parts) {
    if (part.schema['x-yang-presence'] && isSet(part, layout, draft)) draft.text[part.key] = 'true';
  }
  for (const choice of choices(layout)) {
    draft.text[choice.key] = choice.members.find(member => isSet(member, layout, draft))?.case ?? '';
  }
  return draft;
}

interface Member {
  /** Of a field or a container. */
  key: string;
  case: string;
}

export interface Choice {
  /** Cannot be that of a node. */
  key: string;
  name: string;
  cases: string[];
  members: Member[];
}

const known = new WeakMap<Layout, Choice[]>();

/** The choices among the fields and containers of a node. */
export function choices(layout: Layout): Choice[] {
  const found = known.get(layout) ?? findChoices(layout);
  known.set(layout, found);
  return found;
}

function findChoices(layout: Layout): Choice[] {
  const all = new Map<string, Choice>();
  const nodes: { key: string; schema: Schema }[] = layout.parts.flatMap(part => [part, ...part.fields]);
  for (const { key, schema } of nodes) {
    const of = schema['x-yang-choice'];
    if (!of) continue;
    const choiceKey = `${key.slice(0, key.lastIndexOf('/') + 1)}?${of.choice}`;
    const choice = all.get(choiceKey) ?? { key: choiceKey, name: of.choice, cases: [], members: [] };
    all.set(choiceKey, choice);
    if (!choice.cases.includes(of.case)) choice.cases.push(of.case);
    choice.members.push({ key, case: of.case });
  }
  return [...all.values()];
}

function isSet({ key }: { key: string }, layout: Layout, draft: Draft): boolean {
  const below = layout.parts.flatMap(part => part.fields).filter(field => field.key === key || field.key.startsWith(`${key}/`));
  return draft.text[key] === 'true' || below.some(field => draft.text[field.key] || draft.lists[field.key]?.length);
}

/** Whether a field or container is out of the form: in a case that is not chosen, or in a container that is not there. */
export function isHidden(key: string, layout: Layout, draft: Draft): boolean {
  const isBelow = (other: string) => key === other || key.startsWith(`${other}/`);
  return (
    choices(layout).some(choice => choice.members.some(member => isBelow(member.key) && draft.text[choice.key] !== member.case)) ||
    layout.parts.some(part => part.key !== key && part.schema['x-yang-presence'] && isBelow(part.key) && !draft.text[part.key])
  );
}

/** What is wrong with a field, in a sentence. */
export function fault(field: Field, layout: Layout, draft: Draft): string | undefined {
  if (field.repeats || isHidden(field.key, layout, draft) || field.key in draft.others) return undefined;
  if (isMany(field)) {
    const items = draft.lists[field.key];
    const twice = items.find((text, index) => items.indexOf(text) !== index);
    return items.map(text => check(text, field.schema.items ?? {})).find(Boolean) ?? (twice && `${twice} is in the list twice.`);
  }
  const text = draft.text[field.key];
  if (text) return check(text, field.schema);
  return field.required && !field.schema['x-yang-when'] ? 'This is needed.' : undefined;
}

/** The JSON of one field; undefined where it is not set. */
export function jsonOf(field: Field, draft: Draft): unknown {
  if (field.key in draft.others) return draft.others[field.key];
  if (isMany(field)) {
    const items = draft.lists[field.key];
    return items.length ? items.map(text => valueOf(text, field.schema.items ?? {})) : undefined;
  }
  const text = draft.text[field.repeats ?? field.key];
  return text ? valueOf(text, field.schema) : undefined;
}

/** A text that does not fit its type stays as it is, so that nobody has to type it again. */
function valueOf(text: string, schema: Schema): unknown {
  return check(text, schema) ? text : fromText(text, schema);
}

/** The JSON of everything below `prefix` that is set. */
export function objectOf(prefix: string, layout: Layout, draft: Draft): Record<string, unknown> {
  const object: Record<string, unknown> = {};
  const put = (key: string, value: unknown) => {
    const isBelow = key !== prefix && (!prefix || key.startsWith(`${prefix}/`));
    const inner = prefix ? key.slice(prefix.length + 1) : key;
    if (isBelow && value !== undefined && valueAt(object, inner) === undefined && !isHidden(key, layout, draft)) putAt(object, inner, value);
  };
  for (const part of layout.parts) {
    if (part.schema['x-yang-presence'] && draft.text[part.key]) put(part.key, {});
    for (const field of part.fields) put(field.key, jsonOf(field, draft));
  }
  for (const [key, value] of Object.entries(draft.others)) put(key, value);
  return object;
}
