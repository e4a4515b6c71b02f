"""Small models of the kinds that people shrink, each with its data and its loss."""

import warnings
from pathlib import Path

import torch
from torch import nn
from torch.nn import functional as F
from torchvision import models
from torchvision.models.mobilenetv3 import InvertedResidualConfig

DOCS = Path(__file__).resolve().parents[2] / "docs"


def classify(model, batch):
    return F.cross_entropy(model(batch[0]), batch[1])


def images(build, size=32):
    torch.manual_seed(0)
    model = build()
    for module in model.modules():
        if isinstance(module, nn.BatchNorm2d):
            for tensor in module.weight, module.running_var:
                nn.init.uniform_(tensor, 0.5, 1.5)
            nn.init.normal_(module.running_mean, std=0.1)
        elif isinstance(module, nn.Linear):
            nn.init.xavier_normal_(module.weight)
    return model, classify, (torch.randn(48, 3, size, size), torch.randint(5, (48,)))


def resnet():
    return images(lambda: models.ResNet(models.resnet.BasicBlock, [1, 2, 1, 1], num_classes=5))


def mobilenet():
    rows = [(16, 3, 16, 16, True, "RE", 2), (16, 3, 72, 24, False, "RE", 2), (24, 5, 96, 24, True, "HS", 1)]
    return images(lambda: models.MobileNetV3([InvertedResidualConfig(*row, 1, 1.0) for row in rows], 64, 5))


def vit():
    return images(lambda: models.VisionTransformer(32, 8, 2, 2, 32, 128, num_classes=5))


def _language_model(name, config, **sizes):
    import transformers  # late, because assertWarns would load all its lazy modules

    torch.manual_seed(0)
    model = getattr(transformers, name)(getattr(transformers, config)(vocab_size=20, **sizes))
    tokens = (torch.randint(20, (48, 1)) + torch.arange(9)) % 20
    mask = (torch.arange(9) < torch.randint(6, 10, (48, 1))).long()
    labels = tokens[:, 0] % 2 if "Classification" in name else tokens
    return model, lambda m, batch: m(**batch).loss, {"input_ids": tokens, "attention_mask": mask, "labels": labels}


SIZES = {"hidden_size": 32, "intermediate_size": 96, "num_attention_heads": 4, "num_hidden_layers": 2}


def llama():
    return _language_model("LlamaForCausalLM", "LlamaConfig", num_key_value_heads=2, tie_word_embeddings=True, **SIZES)


def qwen():
    return _language_model("Qwen2ForCausalLM", "Qwen2Config", num_key_value_heads=2, **SIZES)


def gpt2():
    sizes = {"n_embd": 32, "n_layer": 2, "n_head": 4, "n_positions": 32, "bos_token_id": 0, "eos_token_id": 0}
    return _language_model("GPT2LMHeadModel", "GPT2Config", **sizes)


def bert():
    return _language_model("BertForSequenceClassification", "BertConfig", max_position_embeddings=32, **SIZES)


def t5():
    sizes = {"d_model": 32, "d_kv": 8, "d_ff": 48, "num_layers": 2, "num_heads": 4, "decoder_start_token_id": 0}
    return _language_model("T5ForConditionalGeneration", "T5Config", **sizes)


def tagging(build):
    torch.manual_seed(0)
    tokens = torch.randint(1, 20, (48, 8)) * (torch.arange(8) < torch.randint(3, 9, (48, 1)))

    def loss(model, batch):
        return F.cross_entropy(model(batch[0]).transpose(1, 2), batch[1])

    return build(), loss, (tokens, (tokens % 3).masked_fill(tokens == 0, -100))


class Attention(nn.Module):
    """Has its sizes in attributes, and its heads divide the stream."""

    def __init__(self, width, heads):
        super().__init__()
        self.width, self.heads, self.window = width, heads, width
        self.qkv, self.out = nn.Linear(width, 3 * width), nn.Linear(width, width)

    def forward(self, x):
        rows, places, width = x.shape
        parts = self.qkv(x).split(self.width, 2)
        q, k, v = (one.view(rows, places, self.heads, width // self.heads).transpose(1, 2) for one in parts)
        y = F.scaled_dot_product_attention(q, k, v, dropout_p=0.1 if self.training else 0, is_causal=True)
        return self.out(y.transpose(1, 2).reshape(rows, places, width))


class FusedAttention(Attention):
    def forward(self, x):
        rows, places, width = x.shape
        q, k, v = self.qkv(x).view(rows, places, 3, self.heads, -1).permute(2, 0, 3, 1, 4)
        return self.out(((q @ k.transpose(2, 3) / 3).softmax(-1) @ v).transpose(1, 2).reshape(rows, places, width))


class Layer(nn.Module):
    def __init__(self, attention):
        super().__init__()
        self.first, self.attention, self.second = nn.LayerNorm(32), attention(32, 4), nn.LayerNorm(32)
        self.feed = nn.Sequential(nn.Linear(32, 64), nn.GELU(), nn.Linear(64, 32), nn.Dropout(0.1))

    def forward(self, x):
        x = x + self.attention(self.first(x))
        return x + self.feed(self.second(x))


class Decoder(nn.Module):
    def __init__(self, attention):
        super().__init__()
        self.words, self.head = nn.Embedding(20, 32), nn.Linear(32, 20, bias=False)
        self.head.weight = self.words.weight
        self.register_buffer("places", torch.randn(16, 32), persistent=False)
        self.layers = nn.ModuleList(Layer(attention) for _ in range(2))

    def forward(self, tokens):
        x = self.words(tokens) + self.places[: tokens.shape[1]]
        for layer in self.layers:
            x = layer(x)
        return self.head(x)


def decoder():
    return tagging(lambda: Decoder(Attention))


def fused_decoder():
    return tagging(lambda: Decoder(FusedAttention))


class Encoder(nn.Module):
    def __init__(self, is_causal):
        super().__init__()
        self.words, self.tags, self.is_causal = nn.Embedding(20, 32), nn.Linear(32, 3), is_causal
        self.encoder = nn.TransformerEncoder(nn.TransformerEncoderLayer(32, 4, 64, batch_first=True), 2)

    def forward(self, x):
        mask = torch.ones(x.shape[1], x.shape[1], dtype=torch.bool).triu(1) if self.is_causal else None
        return self.tags(self.encoder(self.words(x), mask, src_key_padding_mask=x == 0))


def encoder():
    return tagging(lambda: Encoder(False))


def causal_encoder():
    return tagging(lambda: Encoder(True))


class Recurrent(nn.Module):
    def __init__(self):
        super().__init__()
        self.units = 24
        self.words, self.tags = nn.Embedding(20, 16), nn.Linear(24, 3)
        self.lstm = nn.LSTM(16, 32, 2, batch_first=True, dropout=0.1, bidirectional=True)
        self.gru = nn.GRU(64, self.units, batch_first=True)

    def forward(self, x):
        return self.tags(self.gru(self.lstm(self.words(x))[0], torch.zeros(1, x.shape[0], self.units))[0])


def recurrent():
    return tagging(Recurrent)


class Upscaler(nn.Module):
    """Adds a correction to its input, so that the whole network is one residual block."""

    def __init__(self):
        super().__init__()
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # many models have the older form
            first = nn.utils.weight_norm(nn.Conv2d(3, 32, 3, 2, 1))
        second = nn.utils.parametrizations.weight_norm(nn.Conv2d(32, 64, 3, padding=1))
        self.net = nn.Sequential(first, nn.ReLU(), second, nn.PixelShuffle(2), nn.ReLU(), nn.Conv2d(16, 3, 1))

    def forward(self, x):
        correction = self.net(x)
        self.latest = correction.mean(1)
        return x + correction


def upscaler():
    torch.manual_seed(0)
    model, x = Upscaler(), torch.randn(48, 3, 8, 8)
    model(x)  # the stored map now has a gradient function
    return model, lambda m, batch: F.mse_loss(m(batch), batch / 2), x


class LeNet(nn.Module):
    def __init__(self):
        super().__init__()
        self.first, self.second = nn.Conv2d(3, 16, 3), nn.Conv2d(16, 8, 3)
        self.hidden, self.last = nn.Linear(128, 64), nn.Linear(64, 5)

    def forward(self, x):
        return self.last(self.hidden(self.second(self.first(x).relu()).view(-1, 128)).relu())


def lenet():
    return images(LeNet, 8)
