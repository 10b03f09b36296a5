import { Component, inject, input, linkedSignal, model } from '@angular/core';
import { form, FormField } from '@angular/forms/signals';
import { BuiltModel, DeviceAdvice, Devices, YangSource } from '../../api/devices';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';
import { Messages } from './messages';

/** Shows what follows from a gNMI router's Capabilities, and builds its model from a repository or a zip. It stores nothing. */
@Component({
  selector: 'tt-model-source',
  imports: [FormField, Messages, ProblemNote],
  templateUrl: './model-source.html',
  styleUrl: './add-routers.scss',
})
export class ModelSource {
  readonly advice = input.required<DeviceAdvice>();
  /** The profile that the person has chosen; empty for the suggested one. */
  readonly profile = input('');
  /** The modules to implement; empty for all. */
  readonly modules = input<string[]>([]);
  readonly built = model<BuiltModel>();

  private readonly devices = inject(Devices);
  protected readonly attempt = new Attempt();
  protected readonly isOpen = linkedSignal(() => !this.advice().model || this.modules().length > 0);
  private readonly place = linkedSignal(() => {
    const { repository = '', repositories } = this.advice();
    return { repository: repositories.includes(repository) ? repository : '', ref: '', folder: '' };
  });
  protected readonly fields = form(this.place);

  protected download(): Promise<void> {
    const { repository, ref } = this.place();
    return this.build({ repository, ref: ref.trim() || undefined });
  }

  protected async build(source: YangSource): Promise<void> {
    this.built.set(undefined);
    const folder = this.place().folder.trim() || undefined;
    await this.attempt.run(async () => this.built.set(await this.devices.buildModel(this.advice(), { ...source, folder }, this.modules())));
  }

  protected upload(chooser: HTMLInputElement): void {
    const zip = chooser.files?.[0];
    chooser.value = '';
    if (zip) void this.build({ zip });
  }
}
