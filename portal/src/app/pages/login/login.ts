import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { form, FormField, FormRoot, required } from '@angular/forms/signals';
import { Problem } from '../../api/problem';
import { Session } from '../../api/session';

const FAILED: Record<string, string> = {
  refused: 'You were not signed in. Try again, or ask an administrator: the audit log has the reason.',
  unavailable: 'The sign-in of your organisation does not answer. Try again later.',
};

@Component({
  selector: 'tt-login',
  imports: [FormField, FormRoot],
  templateUrl: './login.html',
  styleUrl: './login.scss',
})
export class Login {
  private readonly session = inject(Session);
  /** The page that was asked for. */
  readonly to = input<string>();

  /** Why the identity provider's sign-in led back here. */
  readonly failed = input<string>();

  protected readonly ways = resource({ loader: ({ abortSignal }) => this.session.ways(abortSignal) });
  protected readonly provider = computed(() => this.ways.hasValue() && this.ways.value().provider);
  protected readonly providerPage = computed(() => `/api/v1/oidc/login?to=${encodeURIComponent(this.page())}`);
  protected readonly failure = linkedSignal(() => FAILED[this.failed() ?? ''] ?? '');
  protected readonly credentials = form(
    signal({ name: '', password: '' }),
    path => {
      required(path.name, { message: 'Enter your name.' });
      required(path.password, { message: 'Enter your password.' });
    },
    { submission: { action: field => this.signIn(field().value()) } },
  );

  private async signIn({ name, password }: { name: string; password: string }): Promise<void> {
    this.failure.set('');
    try {
      await this.session.signIn(name, password);
      location.assign(`/portal${this.page()}`);
    } catch (error) {
      const { message } = Problem.from(error);
      this.failure.set(message.charAt(0).toUpperCase() + message.slice(1));
    }
  }

  /** Only pages of the portal: an address from elsewhere must not lead away from it. */
  private page(): string {
    const to = this.to() ?? '';
    return /^\/(?!\/|login)/.test(to) ? to : '/';
  }
}
