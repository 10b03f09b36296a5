import { signal } from '@angular/core';
import { Choices } from '../../api/services';
import { controlKind } from '../../form/kinds';
import { NodeDocument } from '../../form/node-document';
import { Field, Layout } from '../../model/fields';

/** The values of leaves, by their names from the instance down, such as `endpoint/device`. */
export type Given = Record<string, string>;

/** What a service says about the form of an instance, or of an entry in one. */
export class InstanceForm {
  /**
   * @param leaves those that nobody is asked for, and those that have choices
   * @param prefix the names from the instance to the entry, each with a slash after it
   * @param above what the forms around it hold
   */
  constructor(
    private readonly leaves: { omitted: string[]; picked: string[] },
    private readonly choices: (leaf: string, given: Given, text: string) => Promise<Choices>,
    private readonly prefix = '',
    private readonly above: () => Given = () => ({}),
  ) {}

  get omitted(): string[] {
    return this.leaves.omitted.filter(leaf => leaf.startsWith(this.prefix)).map(leaf => leaf.slice(this.prefix.length));
  }

  /** A document whose fields offer their choices. */
  document({ parts, lists }: Layout, node: unknown): NodeDocument {
    const withChoices = (field: Field): Field => {
      const leaf = this.prefix + field.key;
      if (!this.leaves.picked.includes(leaf) || !['line', 'many'].includes(controlKind(field.schema))) return field;
      const note = signal<string | undefined>(undefined);
      const values = async (text: string) => {
        const choices = await this.choices(leaf, this.given(document), text);
        note.set(choices.note);
        return choices.values.map(value => ({ value }));
      };
      const settled = () => {
        const [before, now] = [last, document.draft().text[field.key]];
        last = { ...last, [field.key]: now };
        if (before[field.key] && before[field.key] !== now) void this.forgetOthers(document, field.key, before[field.key]);
      };
      return { ...field, schema: { ...field.schema, 'x-hint': { ...field.schema['x-hint'], pick: 'supplied', values, note, settled } } };
    };
    const document = new NodeDocument({ parts: parts.map(part => ({ ...part, fields: part.fields.map(withChoices) })), lists }, node);
    let last = { ...document.draft().text };
    return document;
  }

  /** Empties the later fields whose values were choices with a field's old value, and are none now: the port of another router. */
  private async forgetOthers(document: NodeDocument, changed: string, old: string): Promise<void> {
    const keys = document.layout.parts.flatMap(part => part.fields.map(field => field.key));
    const now = this.given(document);
    const before = { ...now, [this.prefix + changed]: old };
    for (const key of keys.slice(keys.indexOf(changed) + 1)) {
      const [leaf, text] = [this.prefix + key, now[this.prefix + key]];
      const fits = async (given: Given) => (await this.choices(leaf, given, text).catch(() => undefined))?.values.includes(text);
      if (!text || !(await fits(before)) || (now[this.prefix + changed] && (await fits(now)) !== false)) continue;
      document.draft.update(draft => (draft.text[key] === text ? { ...draft, text: { ...draft.text, [key]: '' } } : draft));
    }
  }

  /** Returns the form for the entries of a list in the instance's document. */
  below(list: string, document: NodeDocument): InstanceForm {
    return new InstanceForm(this.leaves, this.choices, `${this.prefix}${list}/`, () => this.given(document));
  }

  /** Only leaves with choices narrow those of others, so no secret is sent. */
  private given(document: NodeDocument): Given {
    const own = Object.entries(document.draft().text).map(([key, text]): [string, string] => [this.prefix + key, text]);
    return { ...this.above(), ...Object.fromEntries(own.filter(([leaf, text]) => text && this.leaves.picked.includes(leaf))) };
  }
}

/** The server tells administrators the rule and the line of a template. Neither helps somebody who orders. */
export function withoutLine(message: string): string {
  return message.replace(/^rule '[^']*' of service \S+, line \d+: /, '');
}
