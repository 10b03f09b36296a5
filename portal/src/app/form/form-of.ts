import { computed, Injector } from '@angular/core';
import { FieldTree, form, validate, ValidationError } from '@angular/forms/signals';
import { Draft, isMany } from './draft';
import { mistakes } from './mistakes';
import { NodeDocument } from './node-document';

export interface Submission {
  /** Answers with what is wrong after all. */
  action: () => Promise<ValidationError.WithOptionalFieldTree[]>;
  onInvalid: () => void;
}

/**
 * The state of the controls of a document, with the rules of its types.
 *
 * @param applies whether a field is asked for now
 */
export function formOf(
  document: NodeDocument,
  isNew: () => boolean,
  injector: Injector,
  submission: Submission,
  applies: (key: string) => boolean = () => true,
): FieldTree<Draft> {
  const messages = computed(
    () =>
      new Map(
        mistakes(document, isNew())
          .filter(({ key }) => applies(key))
          .map(({ key, message }) => [key, message]),
      ),
  );
  const contested = computed(() => new Set(document.contested().map(({ key }) => key)));
  return form(
    document.draft,
    path => {
      for (const field of document.layout.parts.flatMap(part => part.fields)) {
        const validator = () => {
          const message = messages().get(field.key) ?? (contested().has(field.key) ? 'Choose one of the two.' : undefined);
          return message ? { kind: 'model', message } : undefined;
        };
        if (isMany(field)) validate(path.lists[field.key], validator);
        else validate(path.text[field.key], validator);
      }
      // What has no field makes the whole form wait.
      validate(path, () => (messages().size || contested().size ? { kind: 'model' } : undefined));
    },
    { injector, submission },
  );
}
