import { Component, computed, input, linkedSignal, output } from '@angular/core';
import { applyEach, form, FormField, FormRoot, pattern, readonly, required, validate } from '@angular/forms/signals';
import { droppedHosts, KNOWN_CERTIFICATES, KNOWN_HOSTS } from '../model/known-hosts';

export interface Draft {
  name: string;
  description: string;
  files: { name: string; text: string }[];
}

/** As the store has them. */
export function entryOfCredentials({ description, files }: Draft): Record<string, unknown> {
  return { ...(description ? { description } : {}), files: Object.fromEntries(files.map(file => [file.name, file.text])) };
}

/** The file with the key that signs a webhook's events. */
const SIGNING_KEY = 'secret';

/** What a new file begins with: a random key in the form of Standard Webhooks, or nothing. */
export function firstText(file: string): string {
  return file === SIGNING_KEY ? `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}` : '';
}

const ONE_LINE = ['password', 'token', SIGNING_KEY, 'previous-secret', 'client-secret', 'webhook-secret'];
const BYTES_MAX = 1 << 20;

/** All files of one set of credentials, typed or chosen. */
@Component({
  selector: 'tt-credentials-form',
  imports: [FormField, FormRoot],
  templateUrl: './credentials-form.html',
  styles: `
    :host {
      display: block;
    }
    form,
    .file {
      display: grid;
      gap: 12px;
    }
    label {
      display: grid;
      gap: 4px;
      min-width: 0;
    }
    .file {
      grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
      align-items: end;
    }
    .file .button {
      justify-self: start;
    }
    [type='file'] {
      max-width: 100%;
    }
  `,
})
export class CredentialsForm {
  readonly first = input.required<Draft>();
  /** Whether they cannot replace others. */
  readonly isNew = input(false);
  /** The stored known_hosts and known_certificates, by the name of the credentials. */
  readonly pinned = input(new Map<string, string>());
  readonly action = input('Review');
  readonly isBusy = input(false);
  readonly done = output<Draft>();
  readonly cancelled = output();

  protected readonly known = [
    'ca.crt',
    'tls.crt',
    'tls.key',
    'username',
    'kubeconfig',
    'ssh-privatekey',
    KNOWN_HOSTS,
    KNOWN_CERTIFICATES,
    ...ONE_LINE,
  ];
  private readonly draft = linkedSignal(() => this.first());
  protected readonly dropped = computed(() => {
    const { name, files } = this.draft();
    const pins = files.filter(file => [KNOWN_HOSTS, KNOWN_CERTIFICATES].includes(file.name)).map(file => file.text);
    return droppedHosts(this.pinned().get(name) ?? '', pins.join('\n')).join(', ');
  });
  protected readonly tooLarge = linkedSignal({ source: this.draft, computation: () => '' });
  protected readonly fields = form(
    this.draft,
    path => {
      readonly(path.name, () => !!this.first().name && !this.isNew());
      required(path.name, { message: 'Give them a name.' });
      pattern(path.name, /^\w[\w.-]{0,62}$/, { message: 'A name has letters, digits, _, - and dots, and no dot first.' });
      applyEach(path.files, file => {
        required(file.name, { message: 'Give each file a name.' });
        required(file.text, { message: 'Fill in each file, or leave it out.' });
      });
      validate(path.files, ({ value }) => {
        const isRight = value().length > 0 && new Set(value().map(file => file.name)).size === value().length;
        return isRight ? undefined : { kind: 'files', message: 'There must be at least one file, and each name only once.' };
      });
    },
    { submission: { action: async () => this.done.emit(this.draft()) } },
  );

  /** A generated text is shown, since the other side needs it too. */
  protected isGenerated(name: string): boolean {
    return name === SIGNING_KEY && this.first().files.some(file => file.name === name && file.text);
  }

  protected isMasked(name: string): boolean {
    return ONE_LINE.includes(name);
  }

  protected add(name = '', text = ''): void {
    this.fields.files().value.update(files => [...files.filter(file => !name || file.name !== name), { name, text }]);
  }

  protected leaveOut(index: number): void {
    this.fields.files().value.update(files => files.toSpliced(index, 1));
  }

  protected async take(chosen: Iterable<File>): Promise<void> {
    for (const file of [...chosen]) {
      if (file.size > BYTES_MAX) return this.tooLarge.set(`${file.name} has more than 1 MiB.`);
      this.add(file.name, await file.text());
    }
  }
}
