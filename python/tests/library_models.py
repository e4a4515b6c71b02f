"""Tiny models of transformers, sentence-transformers and timm, with random weights."""

import random

import tokenizers
import torch
import transformers

WORDS = ["[PAD]", "[UNK]", *(f"w{number}" for number in range(998))]
TEXTS = [" ".join(random.Random(row).choices(WORDS[2:200], k=3 + row % 5)) for row in range(120)]
SIZES = {"hidden_size": 32, "intermediate_size": 128, "num_attention_heads": 4, "num_hidden_layers": 2}

transformers.logging.disable_progress_bar()


def tokenizer():
    splitter = tokenizers.Tokenizer(tokenizers.models.WordLevel({word: n for n, word in enumerate(WORDS)}, "[UNK]"))
    splitter.pre_tokenizer = tokenizers.pre_tokenizers.Whitespace()
    names = {"pad_token": "[PAD]", "unk_token": "[UNK]"}
    return transformers.PreTrainedTokenizerFast(tokenizer_object=splitter, model_max_length=16, **names)


def bert(kind=transformers.BertModel, **more):
    torch.manual_seed(0)
    options = {"vocab_size": len(WORDS), "max_position_embeddings": 16, "initializer_range": 0.1}
    return kind(transformers.BertConfig(**SIZES | options | more)).eval()


def saved(model, folder):
    model.save_pretrained(folder)
    tokenizer().save_pretrained(folder)
    return str(folder)


def tokens():
    return dict(tokenizer()(TEXTS[:32], padding=True, return_tensors="pt"))


def t5():
    torch.manual_seed(0)
    sizes = {"d_model": 16, "d_kv": 4, "num_heads": 2, "d_ff": 32, "num_layers": 2, "num_decoder_layers": 2}
    config = transformers.T5Config(vocab_size=40, decoder_start_token_id=0, **sizes)
    ids = torch.randint(2, 40, (16, 6))
    return transformers.T5ForConditionalGeneration(config).eval(), {"input_ids": ids, "decoder_input_ids": ids[:, :4]}


def whisper():
    torch.manual_seed(0)
    ids = {"pad_token_id": 0, "bos_token_id": 1, "eos_token_id": 1, "decoder_start_token_id": 2}
    sides = {f"{side}coder_{name}": 4 for side in ("en", "de") for name in ("attention_heads", "ffn_dim")}
    sizes = {"d_model": 16, "encoder_layers": 1, "decoder_layers": 3, "max_source_positions": 10, "num_mel_bins": 4}
    config = transformers.WhisperConfig(vocab_size=40, begin_suppress_tokens=None, **ids | sides | sizes)
    model = transformers.WhisperForConditionalGeneration(config).eval()
    times = {"alignment_heads": [[1, 0], [2, 3]], "no_timestamps_token_id": 39, "is_multilingual": False}
    model.generation_config = transformers.GenerationConfig(**times | ids)
    return model, {"input_features": torch.randn(16, 4, 20), "decoder_input_ids": torch.randint(3, 39, (16, 5))}


def resnet():
    import timm

    torch.manual_seed(0)
    arguments = {"channels": (8, 8, 16, 32), "layers": (1, 1, 1, 2), "num_classes": 3, "zero_init_last": False}
    return timm.create_model(
        "resnet18", pretrained_cfg_overlay={"input_size": (3, 32, 32)}, **arguments
    ).eval(), arguments
