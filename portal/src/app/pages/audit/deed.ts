import { Component, computed, input } from '@angular/core';
import { nameOf, named } from '../../model/objects';
import { parsePath } from '../../model/path';
import { PlaceLink } from '../../ui/place-link';

const VERBS: Record<string, string> = { create: 'Add', update: 'Change', replace: 'Change', delete: 'Remove', read: 'Read', subscribe: 'Follow', call: 'Call' };

/** What administrators do, by the request that does it. */
const REQUESTS: [RegExp, (...names: string[]) => string][] = [
  [/^POST users$/, () => 'Add a user'],
  [/^PATCH users\/(.+)$/, name => `Change the user ${name}`],
  [/^DELETE users\/(.+)$/, name => `Remove the user ${name}`],
  [/^PUT users\/(.+)\/password$/, name => `Give ${name} a new password`],
  [/^PUT me\/password$/, () => 'Change their own password'],
  [/^POST service-accounts$/, () => 'Add a service account'],
  [/^PATCH service-accounts\/([^/]+)$/, name => `Change the service account ${name}`],
  [/^DELETE service-accounts\/([^/]+)$/, name => `Remove the service account ${name}`],
  [/^POST service-accounts\/(.+)\/tokens$/, name => `Make a token for ${name}`],
  [/^DELETE service-accounts\/(.+)\/tokens\/(.+)$/, (name, token) => `Revoke the token ${token} of ${name}`],
  [/^GET backup$/, () => 'Download a backup'],
  [/^GET (?:users|service-accounts|rights)/, () => 'See who may do what'],
  [/^POST change-sets\/.+\/operations$/, () => 'Draft a change'],
  [/^POST targets\/(.+)\/drift\/correct$/, name => `Send ${name} its configuration again`],
  [/^\w+ targets\/(.+)\/import$/, name => `Import the configuration of ${name}`],
  [/^POST workflows\/(.+)\/instances$/, name => `Start the workflow ${name}`],
  [/^POST workflows\/(.+)\/cancel-failed$/, name => `Cancel what has failed of the workflow ${name}`],
  [/^POST workflow-instances\/(.+)\/approval$/, id => `Answer the question of the workflow instance ${id}`],
  [/^POST workflow-instances\/(.+)\/(retry|resume|skip|cancel)$/, (id, verb) => `Steer the workflow instance ${id}: ${verb}`],
  [/^reset-password (.+)$/, name => `Reset the password of ${name} on the server's machine`],
  [/^login$/, () => 'Sign in'],
  [/^logout$/, () => 'Sign out'],
];

/** One thing that somebody did, tried or was refused, in words; what has a page is a link. */
@Component({
  selector: 'tt-deed',
  imports: [PlaceLink],
  template: `
    @if (change(); as one) {
      {{ one.verb }} <tt-place-link [target]="one.target" [path]="one.place.object">{{ one.place.name }}</tt-place-link>@if (one.place.leaf) {<span>, {{ one.place.leaf }}</span>}
      {{ ' ' }}<span class="soft">in {{ one.where }}</span>
    } @else {
      {{ text() }}
    }
  `,
  host: { '[title]': 'what()' },
})
export class Deed {
  readonly what = input.required<string>();
  protected readonly change = computed(() => {
    const [, word, target, path] = this.what().match(/^(\w+) ([a-z0-9.-]+) (\/.*)$/s) ?? [];
    if (!VERBS[word]) return undefined;
    const place = named(target, parsePath(path));
    return { verb: VERBS[word], target, place, where: place.above.replace(/ \/ $/, '') || nameOf(target) };
  });
  protected readonly text = computed(() => {
    const [, request, details] = this.what().replace('/api/v1/', '').match(/^(.*?)( \(.*|)$/s)!;
    for (const [pattern, words] of REQUESTS) {
      const match = request.match(pattern);
      if (match) return words(...match.slice(1).map(name => name.replaceAll('%40', '@'))) + details;
    }
    return this.what();
  });
}
