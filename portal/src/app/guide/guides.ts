import { inject, Injectable } from '@angular/core';
import { Operation } from '../api/change-sets';
import { Configurations } from '../api/configurations';
import { Problem, Violation } from '../api/problem';
import { Rights } from '../api/rights';
import { Schemas } from '../api/schemas';
import { SYSTEM, TARGETS } from '../api/targets';
import { Transactions } from '../api/transactions';
import { Basket } from '../api/basket';
import { Mistake } from '../form/mistakes';
import { Field, layout } from '../model/fields';
import { Answers, entriesOf, hostOf, leavesOf, Made, operationOf, placeOf } from '../model/guide';
import { sameAs } from '../model/mending';
import { inSentence, label, titleOf } from '../model/names';
import { contains, descend, entryOf, formatPath, keyBelow, objectAround, parsePath, Path, schemaPath } from '../model/path';
import { Guide, keysOf, Question } from '../model/schema';
import { inWords } from '../ui/violation-note';

/** A question with what the model says of it. */
export interface Asked {
  question: Question;
  /** Its key is the name of the question. */
  field: Field;
  first: string;
}

/** A guide at one place of a target. */
export interface Prepared {
  target: string;
  list: Path;
  parent: Path;
  guide: Guide;
  asked: Asked[];
  /** By their paths in the guide. */
  leaves: Map<string, Field>;
}

/** Either the entry that was added to the changes, or what is wrong: with an answer, or with no single one. */
export interface Outcome {
  entry?: Path;
  mistakes: Mistake[];
  violations: Violation[];
}

/** Reads the guides of a model's hints, and turns their answers into changes. */
@Injectable({ providedIn: 'root' })
export class Guides {
  private readonly schemas = inject(Schemas);
  private readonly configurations = inject(Configurations);
  private readonly transactions = inject(Transactions);
  private readonly rights = inject(Rights);
  private readonly basket = inject(Basket);

  async prepare(target: string, list: Path): Promise<Prepared> {
    const guide = (await this.schemas.at(target, list))['x-hint']?.guide;
    if (!guide) throw Problem.local(`${schemaPath(list)} has no guide.`);
    const parent = list.slice(0, -1);
    const leaves = new Map(
      await Promise.all(leavesOf(guide).map(async ({ path }) => [path, await this.leaf(target, placeOf(path, parent))] as const)),
    );
    const asked = guide.question.map(question =>
      question.path ? ofLeaf(question, leaves.get(question.path)!) : this.ofList(question, target, parent),
    );
    return { target, list, parent, guide, leaves, asked: await Promise.all(asked) };
  }

  private async leaf(target: string, path: Path): Promise<Field> {
    const entry = objectAround(path);
    const schema = await this.schemas.at(target, entry);
    const fields = layout(schema, keysOf(schema)).parts.flatMap(part => part.fields);
    const field = fields.find(({ key }) => key === keyBelow(entry, path));
    if (field?.schema['x-yang-kind'] !== 'leaf') throw Problem.local(`The guide names ${schemaPath(path)}, which is no leaf of the model.`);
    return field;
  }

  /** An only entry is chosen already. */
  private async ofList(question: Question, target: string, parent: Path): Promise<Asked> {
    const list = placeOf(question['entry-of']!, parent);
    const schema = await this.schemas.at(target, list);
    const [key] = keysOf(schema);
    const { entries } = await this.configurations.list<Record<string, unknown>>(target, list, {
      limit: 2,
      fields: key,
      ...this.basket.view(),
    });
    const title = titleOf(list.at(-1)!.name, schema);
    const picked = {
      key,
      name: key,
      required: false,
      isKey: false,
      schema: { type: 'string' as const, title, description: schema.description, 'x-yang-leafref': key },
    };
    return ofLeaf({ default: entries.length === 1 ? String(entries[0][key]) : '', ...question }, picked);
  }

  /** Adds nothing unless all that the guide makes is valid. */
  async add(prepared: Prepared, answers: Answers): Promise<Outcome> {
    const { target, list, parent, guide, leaves } = prepared;
    const all = entriesOf(guide, parent, answers, leaves);
    const isThere = await Promise.all(all.map(({ path }) => !contains(path, parent) && this.exists(target, path)));
    const taken = all.find((one, index) => isThere[index] && one.namedBy);
    const mistakes = [...(taken ? [takenAlready(taken)] : []), ...(await this.wrongAnswers(prepared, answers))];
    if (mistakes.length) return { mistakes, violations: [] };

    const made = all.filter((_, index) => !isThere[index]);
    const operations = [...made.map(one => operationOf(one, target, parent)), ...(await this.allowing(prepared, answers))];
    const found = await this.transactions.check(operations, this.basket.view());
    const own = found.filter(
      violation => violation.target === target && made.some(({ path }) => contains(path, parsePath(violation.path))),
    );
    if (own.length) return blamed(own, prepared, answers);
    await this.basket.add(operations);
    return { entry: made.find(({ path }) => schemaPath(path) === schemaPath(list))?.path ?? parent, mistakes: [], violations: [] };
  }

  private async wrongAnswers({ target, parent, asked }: Prepared, answers: Answers): Promise<Mistake[]> {
    const found = asked.map(async ({ question, field }) => {
      const [key, answer] = [question.name, answers[question.name]];
      if (answer && question.host && !hostOf(answer)) return [{ key, message: 'Write a URL that begins with http:// or https://.' }];
      if (!answer || !question['entry-of']) return [];
      const name = field.schema['x-yang-leafref']!;
      const entry = entryOf(placeOf(question['entry-of'], parent), [name], { [name]: answer });
      return (await this.exists(target, entry))
        ? []
        : [{ key, message: `There is no \u201c${answer}\u201d. Choose from the list, or make a new one there.` }];
    });
    return (await Promise.all(found)).flat();
  }

  private async exists(target: string, entry: Path): Promise<boolean> {
    return (await this.configurations.find(target, entry, { depth: 1, ...this.basket.view() })) !== undefined;
  }

  /** Lets the target's adapter call the hosts of the answers, if it has one and this person may decide that. */
  private async allowing({ target, guide }: Prepared, answers: Answers): Promise<Operation[]> {
    const hosts = guide.question.flatMap(({ name, host }) => (host && hostOf(answers[name])) || []);
    const entry = entryOf(TARGETS, ['name'], { name: target });
    const path = descend(entry, 'adapter-access/host');
    if (!hosts.length || (await this.rights.access('write', SYSTEM, path)) !== 'all') return [];
    type Settings = { connection?: { adapter?: string }; 'adapter-access'?: { host?: string[] } };
    const settings = await this.configurations.get<Settings>(SYSTEM, entry, { content: 'config', ...this.basket.view() });
    const allowed = settings['adapter-access']?.host ?? [];
    const value = [...new Set([...allowed, ...hosts])];
    return settings.connection?.adapter && value.length > allowed.length
      ? [{ operation: 'replace', target: SYSTEM, path: formatPath(path), value }]
      : [];
  }
}

function ofLeaf(question: Question, leaf: Field): Asked {
  const title = question.title ?? titleOf(leaf.name, leaf.schema);
  const unconditional = { 'x-yang-must': undefined, 'x-yang-when': undefined, 'x-yang-choice': undefined };
  const schema = { ...leaf.schema, ...unconditional, title, description: question.description ?? leaf.schema.description };
  const field = { key: question.name, name: question.name, schema, required: question.required ?? leaf.required, isKey: false };
  return { question, field, first: question.default ?? '' };
}

function takenAlready({ path, namedBy }: Made): Mistake {
  const { name, keys } = path.at(-1)!;
  return {
    key: namedBy!,
    message: `The ${inSentence(label(name))} ${Object.values(keys).join(', ')} exists already. Choose another name.`,
  };
}

/** Each violation goes to the question about its leaf, if there is one. */
function blamed(violations: Violation[], { guide, parent }: Prepared, answers: Answers): Outcome {
  const questions = new Map(
    guide.question.flatMap(({ name, path }) => (path ? [[formatPath(placeOf(path, parent, answers)), name] as const] : [])),
  );
  const outcome: Outcome = { mistakes: [], violations: [] };
  for (const violation of violations) {
    const [path, same] = [parsePath(violation.path), sameAs(violation)];
    const key = questions.get(formatPath(same ? descend(path, same.keys[0]) : path));
    if (key) outcome.mistakes.push({ key, message: inWords(violation) });
    else outcome.violations.push(violation);
  }
  return outcome;
}
