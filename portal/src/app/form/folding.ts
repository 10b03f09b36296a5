import { Field, Layout, Part } from '../model/fields';
import { byIdea, ideaOf } from '../model/ideas';
import { Draft, isHidden } from './draft';

/** What a large form shows first. It depends on what the server has, so that nothing moves while somebody types. */

const SMALL_FORM_MAX = 20;
/** A longer section shows what matters, at least `SHOWN_MIN` fields, and folds the others. */
const SMALL_SECTION_MAX = 12;
const SHOWN_MIN = 8;

export interface Section {
  part: Part;
  /** What is required or set comes first. */
  fields: Field[];
  /** The heading that a field stands under, by its key. Only the settings of a backend have headings. */
  headings?: ReadonlyMap<string, string>;
  /** The keys of those that are folded. */
  rest: ReadonlySet<string>;
  /** Whether the section begins folded as a whole. */
  isQuiet: boolean;
}

export function isLarge(layout: Layout): boolean {
  return layout.parts.flatMap(part => part.fields).length > SMALL_FORM_MAX;
}

export function isSet({ key }: Field, draft: Draft): boolean {
  return !!draft.text[key] || !!draft.lists[key]?.length;
}

export function sectionsOf(layout: Layout, base: Draft): Section[] {
  if (!isLarge(layout)) return layout.parts.map(part => ({ part, fields: part.fields, rest: new Set(), isQuiet: false }));
  const first = layout.parts.find(part => !part.key)?.schema['x-hint']?.first ?? [];
  const matters = (field: Field) =>
    isSet(field, base) || !!field.repeats || first.includes(field.key) || (field.required && !isHidden(field.key, layout, base));
  const all = layout.parts.map(part => {
    const together = Map.groupBy(part.fields, field => `${field.schema['x-yang-choice']?.choice ?? `/${field.key}`}`); // the cases of a choice
    const [needed, others] = [true, false].map(wanted => [...together.values()].filter(fields => fields.some(matters) === wanted).flat());
    const rest = part.fields.length > SMALL_SECTION_MAX ? others.slice(Math.max(SHOWN_MIN - needed.length, 0)) : [];
    const isQuiet = !!part.key && !needed.length && !base.text[part.key] && !first.includes(part.key) && !part.schema['x-yang-choice'];
    return withIdeas({ part, fields: [...needed, ...others], rest: new Set(rest.map(field => field.key)), isQuiet });
  });
  return [...all.filter(section => !section.isQuiet), ...all.filter(section => section.isQuiet)];
}

/** The settings that belong to an idea are never folded. They stand between the first fields and the rest. */
function withIdeas(section: Section): Section {
  const grouped = byIdea(section.fields);
  if (!grouped.length) return section;
  const [first, rest] = [false, true].map(isRest =>
    section.fields.filter(field => !grouped.includes(field) && section.rest.has(field.key) === isRest),
  );
  const headings = new Map([...grouped, ...rest].map(field => [field.key, ideaOf(field.schema) ?? 'Other settings']));
  return { ...section, fields: [...first, ...grouped, ...rest], headings, rest: new Set(rest.map(field => field.key)) };
}
